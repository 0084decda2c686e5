import { describe, expect, it } from "@jest/globals";
import { assertObjectType, type GraphQLObjectType } from "graphql";
import { readConfig } from "../../src/config.js";
import { withRenamedInput } from "../../src/former-names/inputs.js";
import { FORMER_FIELDS, FORMER_TYPES } from "../../src/former-names/table.js";
import { builtSchema, isShareableField } from "../support/built-schema.js";

const objectType = (name: string): GraphQLObjectType => assertObjectType(builtSchema.getType(name));

/** Each former output field, with the type and the name of the first field on the path that replaces it. */
const FIELDS = [
  ...Object.entries(FORMER_FIELDS).flatMap(([type, renames]) =>
    Object.entries(renames).map(([name, path]) => [type, name, type, path.split(".")[0]!] as const),
  ),
  ...Object.entries(FORMER_TYPES)
    .filter(([type]) => !type.endsWith("Input"))
    .flatMap(([type, { current, kept = [], renamed = {} }]) =>
      [...kept.map((name) => [name, name]), ...Object.entries(renamed)].map(
        ([name, now]) => [type, name!, current, now!] as const,
      ),
    ),
];

describe("former fields", () => {
  it("are shared between viewers exactly if their replacements are", () => {
    const isShared = (type: string, name: string): boolean => isShareableField(builtSchema, objectType(type), name);
    const former = FIELDS.map(([type, name]) => [type, name, isShared(type, name)]);
    expect(former).toEqual(FIELDS.map(([type, name, current, now]) => [type, name, isShared(current, now)]));
    expect(former).toContainEqual(["RoundTable", "present", true]);
    expect(former).toContainEqual(["Viewer", "facilitates", false]);
  });
});

it("a former input field replaces the default of the current one, but no other value", async () => {
  const resolve = withRenamedInput((_, { input }) => input.count, {
    former: "size",
    current: "count",
    defaultValue: 50,
  });
  const inputs = [{ count: 50 }, { count: 50, size: 8 }, { count: 9 }, { count: 9, size: 8 }];
  expect(await Promise.all(inputs.map((input) => resolve(null, { input }, null, null as never)))).toEqual([
    50, 8, 9, 9,
  ]);
});

describe("the variable BOARD", () => {
  it("applies unless WEB is set", () => {
    const environments = [{ BOARD: "off" }, { BOARD: "off", WEB: "" }, { BOARD: "off", WEB: "on" }, { BOARD: "on" }];
    expect(environments.map((one) => readConfig(one).web)).toEqual([false, false, true, true]);
  });

  it("is named in the error if its value is invalid", () => {
    expect(() => readConfig({ BOARD: "no" })).toThrow("BOARD: must be on or off");
  });
});
