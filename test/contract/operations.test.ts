import { describe, expect, it } from "@jest/globals";
import { getVariableValues, Kind, parse, print, validate, visit } from "graphql";
import { readExamples } from "../../clients/playground/examples.mjs";
import { INPUTS } from "../../clients/playground/inputs.mjs";
import { SOURCE_OF } from "../../clients/playground/known-ids.js";
import { VARIABLES } from "../../clients/playground/variables.mjs";
import { limitRules, LIMITS } from "../../src/platform/graphql/limits.js";
import { itForAll } from "../support/for-all.js";
import { exampleOperations, exampleVariables } from "../support/operations.js";
import { builtSchema } from "../support/built-schema.js";

/** Not every operation of this file has a comment. */
const CONTRACT = "contract.graphql";
const examples = exampleOperations;
const variables = exampleVariables;
const idIn = /^<(\w+Id|liveCursor|refreshToken|\w+Code|joinSecret)>$/;
const SOME_ID = "018f0000-0000-7000-8000-000000000000";

/** Replaces placeholders of ids, cursors and secrets with an id. Other placeholders stay, so that the tests find them. */
function withIds(variables: Record<string, unknown>): Record<string, unknown> {
  const walk = (_key: string, value: unknown): unknown =>
    typeof value === "string" && idIn.test(value) ? SOME_ID : value;
  return JSON.parse(JSON.stringify(variables), walk) as Record<string, unknown>;
}

/** Adds `__typename` to every selection except the top level, like Apollo Client. */
function withTypenames(text: string): string {
  const typename = { kind: Kind.FIELD, name: { kind: Kind.NAME, value: "__typename" } } as const;
  const isOperation = (node: unknown): boolean =>
    (node as { readonly kind?: string }).kind === Kind.OPERATION_DEFINITION;
  const document = visit(parse(text), {
    SelectionSet: (node, _key, parent) =>
      isOperation(parent) ? undefined : { ...node, selections: [typename, ...node.selections] },
  });
  return print(document);
}

describe("the operations in schema/operations", () => {
  it("have unique names across all files", () => {
    const names = examples.map(({ name }) => name);
    expect(names.length).toBeGreaterThan(60);
    expect(names.filter((name, index) => name === "" || names.indexOf(name) !== index)).toEqual([]);
  });

  it("have a comment that explains them", () => {
    const bare = examples.filter(({ file, lineAbove }) => file !== CONTRACT && !/^# [A-Z].{15,}[.?]$/.test(lineAbove));
    expect(bare.map(({ name, lineAbove }) => [name, lineAbove])).toEqual([]);
  });

  itForAll(
    "are valid and within the limits of the server",
    examples,
    ({ name, file }) => `${name} in ${file}`,
    ({ text }) => {
      for (const sent of [text, withTypenames(text)]) {
        const document = parse(sent, { maxTokens: LIMITS.tokens });
        const errors = [...validate(builtSchema, document), ...validate(builtSchema, document, limitRules(false))];
        expect(errors.map(({ message }) => message)).toEqual([]);
      }
    },
  );
});

itForAll(
  "the tabs of the playground are valid",
  readExamples(),
  ({ name }) => name,
  ({ query }) => expect(validate(builtSchema, parse(query))).toEqual([]),
);

describe("the example variables of the playground", () => {
  it("are listed only for operations and mutations that exist", () => {
    expect(Object.keys(VARIABLES).filter((name) => !(name in variables))).toEqual([]);
    expect(Object.keys(INPUTS).filter((name) => !(name in builtSchema.getMutationType()!.getFields()))).toEqual([]);
  });

  itForAll(
    "are valid after ids are filled in",
    examples,
    ({ name }) => name,
    ({ name, definition }) => {
      const { coerced, errors } = getVariableValues(
        builtSchema,
        definition.variableDefinitions ?? [],
        withIds(variables[name] ?? {}),
      );
      expect(errors?.map(({ message }) => message) ?? []).toEqual([]);
      expect(Object.keys(coerced!)).toEqual(expect.arrayContaining(Object.keys(variables[name]!)));
      expect(JSON.stringify(coerced)).not.toMatch(/"<\w+>"/);
    },
  );

  it("contain only placeholders for which the page can name a source", () => {
    const wanted = new Set([...JSON.stringify(variables).matchAll(/"<(\w+)>"/g)].map(([, name]) => name!));
    expect([...wanted].sort()).toEqual(Object.keys(SOURCE_OF).sort());
    const names = new Set(examples.map(({ name }) => name));
    for (const source of Object.values(SOURCE_OF))
      expect([source, source.split(" or ").some((one) => names.has(one.split(" ")[0]!))]).toEqual([source, true]);
  });
});
