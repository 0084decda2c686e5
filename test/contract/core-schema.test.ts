import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "@jest/globals";
import {
  buildClientSchema,
  buildSchema,
  findBreakingChanges,
  getIntrospectionQuery,
  getNamedType,
  graphqlSync,
  isAbstractType,
  isEnumType,
  isInputObjectType,
  isInterfaceType,
  isIntrospectionType,
  isObjectType,
  parse,
  printType,
  validate,
} from "graphql";
import { readExamples } from "../../clients/playground/examples.mjs";
import { CORE_ROOT_FIELDS } from "../../src/server/core-list.js";
import { builtSchema, publishedSchema as full, rootFields } from "../support/built-schema.js";
import { itForAll } from "../support/for-all.js";

const read = (path: string): string => readFileSync(path, "utf8");
const namesOf = (all: readonly { name: string }[]): string[] => all.map(({ name }) => name);
const hasFields = (type: unknown) => isObjectType(type) || isInterfaceType(type);

const core = buildSchema(read("schema/core.graphql"));
const types = Object.values(core.getTypeMap()).filter((type) => !isIntrospectionType(type));
const fields = types
  .filter(hasFields)
  .flatMap((type) => Object.values(type.getFields()).map((field) => ({ type, field })));

describe("the core", () => {
  it("stays small", () => {
    expect(rootFields(core).length).toBeLessThanOrEqual(50);
    expect(types.length).toBeLessThanOrEqual(230);
  });

  it("has no operation that the full schema would refuse", () => {
    expect(findBreakingChanges(core, full)).toEqual([]);
  });

  itForAll(
    "gives a field the type, the arguments and the defaults that it has in the full schema",
    fields,
    ({ type, field }) => `${type.name}.${field.name}`,
    ({ type, field }) => {
      const signatureOf = ({ type, args }) => [
        String(type),
        args.map((arg) => [arg.name, String(arg.type), arg.defaultValue]),
      ];
      expect(signatureOf(field)).toEqual(signatureOf(full.getType(type.name).getFields()[field.name]));
    },
  );

  itForAll(
    "has every value of an enum and every field of an input",
    types.filter((type) => isEnumType(type) || isInputObjectType(type)),
    ({ name }) => name,
    (type) => expect(printType(type)).toBe(printType(full.getType(type.name))),
  );

  itForAll(
    "has every __typename that the server can return for a field",
    fields.map(({ field }) => getNamedType(field.type)).filter(isAbstractType),
    ({ name }) => name,
    (type) =>
      expect(namesOf(core.getPossibleTypes(type)).sort()).toEqual(
        namesOf(full.getPossibleTypes(full.getType(type.name))).sort(),
      ),
  );
});

describe("the order of fields", () => {
  const { data } = graphqlSync({ schema: builtSchema, source: getIntrospectionQuery({ schemaDescription: true }) });

  it("is that of use in the core", () => {
    for (const [root, names] of Object.entries(CORE_ROOT_FIELDS))
      expect(Object.keys(core.getType(root).getFields())).toEqual(names);
  });

  it.each([
    ["introspection", buildClientSchema(data)],
    ["the file", full],
  ])("in %s has the core's operations first and the rest by name, after an introduction", (_name, schema) => {
    expect(schema.description).toContain("/core.graphql");
    expect(Object.keys(schema.getMutationType().getFields())[0]).toBe("signIn");
    const { compare } = new Intl.Collator("en");
    const unsorted = Object.values(schema.getTypeMap()).filter((type) => {
      if (!hasFields(type) || isIntrospectionType(type)) return false;
      const names = Object.keys(type.getFields());
      const first = CORE_ROOT_FIELDS[type.name] ?? [];
      return String(names) !== String([...first, ...names.slice(first.length).sort(compare)]);
    });
    expect(namesOf(unsorted)).toEqual([]);
  });

  it("stays as declared in inputs and enums, whose order reaches resolvers and clients", () => {
    expect(namesOf(builtSchema.getType("VoteChoice").getValues())).toEqual(["FOR", "AGAINST", "ABSTAIN"]);
    const input = Object.keys(builtSchema.getType("PostCommentInput").getFields());
    expect(input.indexOf("recommendationId")).toBeLessThan(input.indexOf("body"));
  });
});

describe("the core is enough for", () => {
  const expectValid = (document: string) => expect(validate(core, parse(document)).map(String)).toEqual([]);
  const itself = (document: string) => document;

  itForAll("the README", blocksOf(read("README.md"), "graphql"), itself, expectValid);

  itForAll("the first steps", documentsOfFirstSteps(), itself, expectValid);

  const introduction = read("clients/reference/introduction.html");
  const shown = readExamples().filter(({ name }) => introduction.includes(`{{example ${name}}}`));

  itForAll(
    "the examples on the first page of the reference",
    shown,
    ({ name }) => name,
    ({ query }) => expectValid(query),
  );

  const folder = "clients/examples/app/";
  const sources = (ending: RegExp) =>
    readdirSync(folder)
      .filter((name) => ending.test(name))
      .map((name) => read(folder + name));
  const scripts = sources(/\.jsx?$/).join("\n");

  itForAll(
    "the documents of the example app",
    [...sources(/\.graphql$/), ...documentsIn(scripts)],
    itself,
    expectValid,
  );

  it("the mutations that the example app sends by name", () => {
    const quoted = scripts.match(/(?<=")\w+(?=")/g)!.filter((word) => word in full.getMutationType().getFields());
    expect(quoted.filter((name) => !(name in core.getMutationType().getFields()))).toEqual([]);
  });
});

function blocksOf(markdown: string, language: string): string[] {
  return [...markdown.matchAll(new RegExp(`^\`\`\`${language}\\n(.*?)^\`\`\``, "gms"))].map(([, block]) => block!);
}

/** Returns the strings of a script that are operations. One whose field is a variable cannot be checked. */
function documentsIn(script: string): string[] {
  return [...script.matchAll(/(["`])((?:query|mutation|subscription)\b[\w ]*[({].*?|\{ \w.*?)\1/gs)]
    .map(([, , document]) => document!.replaceAll(/"\$\{[^}]+\}"/g, '"x"'))
    .filter((document) => !document.includes("${"));
}

/** Returns what the tutorial sends, with "x" for the values that the shell puts in. */
function documentsOfFirstSteps(): string[] {
  const page = read("docs/api/first-steps.md");
  const shell = blocksOf(page, "sh")
    .join("\n")
    .replaceAll(/"'\$.*?'"/g, '"x"');
  const variable = (name: string) => new RegExp(`\\b${name}='(.*)'`).exec(shell)![1];
  const mutations = [...shell.matchAll(/^ *mutate (\w+) (?:'(.*)'|"\$(\w+)")/gm)].map(
    ([, name, input, stored]) =>
      `mutation { ${name}(input: { ${input ?? variable(stored!)} }) { ... on DomainError { code message } } }`,
  );
  const sent = [...shell.matchAll(/\bsend (?:'([^']+)'|"(\{.*\})")/g)].map(
    ([, single, double]) => single ?? double!.replace("$1", ""),
  );
  // Only the definition of `mutate` is left out.
  expect(sent.length).toBe(shell.match(/\bsend ['"]/g)!.length - 1);
  expect(mutations.length).toBe(shell.match(/^ *mutate /gm)!.length);
  return [...sent, ...mutations, ...documentsIn(blocksOf(page, "js").join("\n")), ...blocksOf(page, "graphql")];
}
