import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { assertInputObjectType, buildSchema, getNamedType } from "graphql";
import { SAFE_MUTATIONS } from "../../clients/sdk/safe-mutations.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { builtSchema } from "../support/built-schema.js";
import { addIdempotencyKeys } from "../../src/domain/repeating/add-idempotency-keys.js";

const mutations = Object.values(builtSchema.getMutationType()!.getFields());
const describedAs = (words: RegExp): string[] =>
  mutations.flatMap(({ name, description }) => (words.test(description!) ? name : [])).sort();

it("each mutation takes a key, is safe to repeat, or is an exception in the guide", () => {
  const guide = readFileSync(join(packageRoot(), "docs/api/repeating.md"), "utf8").split("## Exceptions")[1]!;
  const exceptions = guide.match(/^\| `[^|]+/gm)!.flatMap((cell) => cell.match(/\w+/g)!);
  const keyed = mutations.flatMap(({ name, args: [input] }) =>
    input && "idempotencyKey" in assertInputObjectType(getNamedType(input.type)).getFields() ? name : [],
  );
  expect(describedAs(/Not repeatable: /)).toEqual(exceptions.sort());
  expect([...keyed, ...SAFE_MUTATIONS, ...exceptions].sort()).toEqual(mutations.map(({ name }) => name).sort());
});

it("no description calls a mutation safe to repeat in its own words", () => {
  expect(describedAs(/safe to repeat|repeating it/i)).toEqual(SAFE_MUTATIONS);
});

it("the server does not start if a key would have to store a text", () => {
  const schema = buildSchema(`
    input MakeInput { id: ID }
    type MakeSuccess { secret: String }
    type InvalidInput { code: String }
    type IdempotencyConflict { code: String }
    union MakeResult = MakeSuccess
    type Mutation { make(input: MakeInput!): MakeResult! }`);
  expect(() => addIdempotencyKeys(schema, [])).toThrow("cannot return MakeSuccess.secret");
});
