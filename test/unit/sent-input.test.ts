import { expect, it } from "@jest/globals";
import { assertInputObjectType, buildSchema, coerceInputValue } from "graphql";
import { sentInput } from "../../src/domain/identity/sent-input.js";

it("new optional fields and their defaults do not change what a client sent", () => {
  const added = "note: String, isStrict: Boolean! = false, levels: [Int!] = [1]";
  const schema = buildSchema(
    `scalar Time input List { at: Time, rows: [Row!]!, ${added} } input Row { name: String, ${added} }`,
  );
  const type = assertInputObjectType(schema.getType("List"));
  const rows = [{ name: " Ada " }, { name: null, isStrict: true }];
  expect(sentInput(coerceInputValue({ at: new Date(0), rows }, type), type)).toEqual({
    at: "1970-01-01T00:00:00.000Z",
    rows,
  });
});
