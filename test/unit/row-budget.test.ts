import { setImmediate as nextTurn } from "node:timers/promises";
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
