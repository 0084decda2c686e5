import { expect, it } from "@jest/globals";
import { GraphQLObjectType, GraphQLSchema, GraphQLString, parse } from "graphql";
import { SharedResult } from "../../src/event-log/live-queries/shared-result.js";

const MIB = 1024 * 1024;
const Text = new GraphQLObjectType({ name: "Text", fields: { words: { type: GraphQLString } } });
const text = { type: Text, resolve: (_root: unknown, _args: unknown, size: number) => ({ words: "a".repeat(size) }) };
const schema = new GraphQLSchema({ query: new GraphQLObjectType({ name: "Query", fields: { text } }) });
const selection: any = { rootKey: "text", documentFor: () => parse("{ text { words } }") };

/** Returns a function that gives a result a size, and tells which limit refuses it. All sizes are in MiB. */
function resultOn(node: { others: number }) {
  const result: SharedResult = new SharedResult({ key: "", schema, selection }, () => node.others * MIB + result.bytes);
  return (size: number) =>
    result.update([], (size * MIB) as any).then(
      () => null,
      (error) => error.extensions.limit / MIB,
    );
}

it.each([
  [90, 2, null],
  [95, 2, 96],
  [159, 0.5, null],
  [159.75, 0.5, 160],
])("beside %d MiB of live results, one of %d MiB is refused by the limit %s", async (others, size, limit) => {
  expect(await resultOn({ others })(size)).toBe(limit);
});

it("a live result may shrink on a full node", async () => {
  const node = { others: 0 };
  const resize = resultOn(node);
  await resize(3);
  node.others = 157;
  expect([await resize(2), await resize(2.5)]).toEqual([null, 96]);
});
