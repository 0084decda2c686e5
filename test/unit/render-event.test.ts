import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import { GraphQLObjectType, GraphQLSchema, GraphQLString, parse } from "graphql";
import { Context } from "../../src/platform/graphql/context.js";
import { renderEvent } from "../../src/platform/graphql/render-event.js";

const names = async () => [];
const name = { type: GraphQLString, resolve: (_: unknown, __: unknown, context: Context) => context.load(names, 1) };
const schema = new GraphQLSchema({ query: new GraphQLObjectType({ name: "Query", fields: { name } }) });

it("renders an event urgently while the reads of an ordinary rendering still wait", async () => {
  const waiting = Promise.withResolvers<string[]>();
  const readBatch = async (_batch: unknown, _keys: unknown, isUrgent: boolean) =>
    isUrgent ? ["read first"] : waiting.promise;
  const contextFor = (rows: any) => new Context({ database: { readBatch } } as never, null, "", null, rows);
  const event = {};
  const render = (isUrgent: boolean) =>
    renderEvent({ schema, document: parse("{ name }") }, event, { contextFor, maskErrors: () => [], isUrgent });
  const ordinary = render(false);
  await nextTurn();
  const urgent = render(true);
  await nextTurn();
  waiting.resolve(["read later"]);
  expect(await Promise.all([urgent, ordinary])).toEqual([
    '{"data":{"name":"read first"}}',
    '{"data":{"name":"read later"}}',
  ]);
});
