/** An optional input is a real choice. If the web app always sends one value that is not the default, the default is wrong. */
import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import {
  concatAST,
  getNamedType,
  isInputObjectType,
  isRequiredArgument,
  Kind,
  parse,
  separateOperations,
  TypeInfo,
  valueFromASTUntyped,
  visit,
  visitWithTypeInfo,
} from "graphql";
import ts from "typescript";
import { packageRoot } from "../../src/platform/package-root.js";
import { publishedSchema } from "../support/published-schema.js";

/** The web app always takes one side of these, and another client can have good reason for the other. */
const REAL_CHOICES = {
  "IssueAccessCodesInput.isForBadges": "A portal hands out codes that nobody prints.",
  "RecordVoteIntentionInput.isReservation": "Without it, this is the intention of a delegation that has missed a vote.",
  "ReferenceCorrectionInput.isKept": "Without it, the number is corrected.",
  "ReturnToPlenaryInput.bringsIdeas": "Ideas that nobody has ranked can stay in their region.",
  "ReviseRecommendationInput.merge": "A program may want to hear of a colleague's version instead.",
  "StartRehearsalInput.agendaItemsPerRoundTable": "The size of a simulation.",
  "StartRehearsalInput.delegationCount": "The size of a simulation.",
  "SuspendRoundTableInput.endsSitting": "A break keeps the check-ins.",
};

/** These say which part of a list the client wants. */
const PAGING = ["first", "last", "filterBy", "orderBy", "limit", "paragraphLimit"];
const VARIES = Symbol("varies");
const OMITTED = Symbol("omitted");

const readAll = (pattern) =>
  new Map(globSync(join(packageRoot(), pattern)).map((path) => [path, readFileSync(path, "utf8")]));

describe("what the web app always sends", () => {
  it("is the default, or a listed real choice", () => {
    const sources = readAll("clients/web/src/{features,pages,parts,live}/**/*.{ts,tsx}");
    const constants = findConstants([...readAll("schema/operations/web/*.graphql").values()], sources);
    expect(constants.sort()).toEqual(Object.keys(REAL_CHOICES).sort());
  });

  it("is found in documents, in inputs and in the files that build them", () => {
    const documents = [
      "subscription A($id: ID!) { roundTableEvents(roundTableId: $id, everyVote: false) { seq } }",
      "mutation B($input: SuspendRoundTableInput!) { suspendRoundTable(input: $input) { __typename } }",
      "mutation C($input: IssueAccessCodesInput!) { issueAccessCodes(input: $input) { __typename } }",
    ];
    const sources = new Map([
      ["/a.ts", "subscribe(ADocument, { id })"],
      ["/b.ts", "import { input } from './input.js'; send(BDocument, { input })"],
      ["/input.ts", "export const input: SuspendRoundTableInput = { endsSitting: true, resumesAt }"],
      ["/c.ts", "send(CDocument, { input: { replace: true, isForBadges: true } })"],
      ["/d.ts", "send(CDocument, { input: { replace: false } })"],
    ]);
    expect(findConstants(documents, sources)).toEqual([
      "Subscription.roundTableEvents(everyVote)",
      "SuspendRoundTableInput.endsSitting",
    ]);
  });
});

/** Returns the optional arguments and input fields that get the same value wherever they are used, unless that is their default. */
function findConstants(documents, sources) {
  const uses = new Map();
  const note = (name, definition, values) => {
    if (isRequiredArgument(definition) || PAGING.includes(definition.name)) return;
    uses.set(name, { definition, values: [...(uses.get(name)?.values ?? []), ...values] });
  };
  const noteFields = (type, senders, seen = new Set()) => {
    if (!isInputObjectType(type) || seen.has(type)) return;
    for (const field of Object.values(type.getFields())) {
      note(`${type.name}.${field.name}`, field, senders(field.name));
      noteFields(getNamedType(field.type), senders, seen.add(type));
    }
  };
  const filesUsing = Map.groupBy(
    [...sources].flatMap(([path, text]) =>
      [...new Set(text.match(/\w+(?=Document\b)/g))].map((name) => ({ name, path })),
    ),
    ({ name }) => name,
  );
  const valuesIn = valueFinder(sources);
  for (const [operation, document] of Object.entries(
    separateOperations(concatAST(documents.map((text) => parse(text)))),
  )) {
    const senders = (name) => (filesUsing.get(operation) ?? []).flatMap(({ path }) => valuesIn(path, name));
    const types = new TypeInfo(publishedSchema);
    const noteArguments = (node) => {
      for (const argument of types.getFieldDef()?.args ?? []) {
        const value = node.arguments.find(({ name }) => name.value === argument.name)?.value;
        const isVariable = value?.kind === Kind.VARIABLE;
        const values = isVariable
          ? senders(value.name.value)
          : [value ? JSON.stringify(valueFromASTUntyped(value)) : OMITTED];
        note(`${types.getParentType().name}.${node.name.value}(${argument.name})`, argument, values);
        if (isVariable) noteFields(getNamedType(argument.type), senders);
      }
    };
    visit(document, visitWithTypeInfo(types, { Field: noteArguments }));
  }
  return [...uses].flatMap(([name, { definition, values }]) => {
    const [value, ...others] = new Set(values);
    const defaults = [
      JSON.stringify(definition.defaultValue ?? null),
      definition.defaultValue === undefined && "false",
    ];
    return others.length === 0 && typeof value === "string" && !defaults.includes(value) ? name : [];
  });
}

/** Returns a function for the values that object literals give a key: in a file, and in the files beside it that build inputs for it. */
function valueFinder(sources) {
  const known = new Map();
  const propertiesOf = (path) => {
    if (known.has(path)) return known.get(path);
    const found = [];
    const collect = (node) => {
      if (ts.isShorthandPropertyAssignment(node)) found.push([node.name.text, VARIES]);
      if (ts.isPropertyAssignment(node)) found.push([node.name.text, literalOf(node.initializer)]);
      ts.forEachChild(node, collect);
    };
    collect(ts.createSourceFile(path, sources.get(path), ts.ScriptTarget.Latest));
    return known.set(path, found).get(path);
  };
  const ownValues = (path, key) => propertiesOf(path).flatMap(([name, value]) => (name === key ? [value] : []));
  const importsOf = (path) =>
    [...sources.get(path).matchAll(/from ["'](\.\/[^"']+)\.js["']/g)].flatMap(([, name]) =>
      [".ts", ".tsx"]
        .map((ending) => join(dirname(path), name + ending))
        .filter((other) => buildsInput(sources.get(other) ?? "")),
    );
  const buildsInput = (text) => /Input\b/.test(text) && !/\wDocument\b/.test(text);
  return (path, key) => {
    const values = [path, ...importsOf(path)].flatMap((file) => ownValues(file, key));
    return values.length > 0 ? values : [OMITTED];
  };
}

function literalOf(node) {
  if (ts.isAsExpression(node)) return literalOf(node.expression);
  if (ts.isStringLiteral(node)) return JSON.stringify(node.text);
  if (ts.isNumericLiteral(node)) return node.text;
  if (ts.isArrayLiteralExpression(node) && node.elements.length === 0) return "[]";
  const { TrueKeyword, FalseKeyword, NullKeyword } = ts.SyntaxKind;
  return { [TrueKeyword]: "true", [FalseKeyword]: "false", [NullKeyword]: "null" }[node.kind] ?? VARIES;
}
