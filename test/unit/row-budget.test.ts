import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import { buildSchema, graphql } from "graphql";
import { enforceRowBudget, RowBudget } from "../../src/platform/graphql/row-budget.js";

it.each([
  ["lists", "list { id }"],
  ["pages", "page(first: 200) { edges { id } }"],
])("an operation with 200,000 rows in %s is stopped while they are loaded", async (_, selection) => {
  const schema = buildSchema(`
    type Query { parents: [Parent!]! }
    type Parent { list: [Row!], page(first: Int): RowConnection }
    type RowConnection { edges: [Row!]! }
    type Row { id: Int! }`);
  enforceRowBudget(schema);
  let [loaded, resolved] = [0, 0];
  const list = async (): Promise<object[]> => {
    loaded += 200;
    await nextTurn();
    return Array.from({ length: 200 }, () => ({ id: () => (resolved += 1) }));
  };
  const parents = Array.from({ length: 1_000 }, () => ({ list, page: async () => ({ edges: await list() }) }));
  const { errors } = await graphql({
    schema,
    source: `{ parents { ${selection} } }`,
    rootValue: { parents },
    contextValue: { rows: new RowBudget() },
  });
  expect(errors![0]!.extensions["code"]).toBe("LIMIT_EXCEEDED");
  expect(loaded).toBeLessThanOrEqual(30_000);
  expect(resolved).toBeLessThanOrEqual(10_000);
  expect(new Set(errors).size).toBe(1); // creating an error for each list would be expensive
});

it.each([
  [false, 100, 1_000],
  [true, 20, 200],
  [true, 100, 190], // the parents and the lists themselves take 201 of the first 400 rows
])("with giveWay %s and %i lists of ten rows, other work runs after %i rows", async (givesWay, length, expected) => {
  const schema = buildSchema("type Query { parents: [Parent!]! } type Parent { list: [Row!] } type Row { id: Int! }");
  enforceRowBudget(schema);
  let resolved = 0;
  const list = async () => Array.from({ length: 10 }, () => ({ id: () => (resolved += 1) }));
  const rows = new RowBudget();
  if (givesWay) rows.giveWay();
  // A timer that is set first and is shorter than the pause always fires before it ends.
  const resolvedBefore = sleep(0).then(() => resolved);
  const rootValue = { parents: Array(length).fill({ list }) };
  await graphql({ schema, source: "{ parents { list { id } } }", rootValue, contextValue: { rows } });
  expect([await resolvedBefore, resolved]).toEqual([expected, length * 10]);
});
