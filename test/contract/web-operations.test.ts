import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { formatDocument } from "@urql/core";
import {
  concatAST,
  type DocumentNode,
  isUnionType,
  Kind,
  type OperationDefinitionNode,
  OperationTypeNode,
  parse,
  print,
  separateOperations,
  TypeInfo,
  validate,
  visit,
  visitWithTypeInfo,
} from "graphql";
import { leanText } from "../../clients/web/src/live/lean-document.js";
import { packageRoot } from "../../src/platform/package-root.js";
import { limitRules, LIMITS } from "../../src/platform/graphql/limits.js";
import { itForAll } from "../support/for-all.js";
import { messagesOf } from "../support/web-catalogues.js";
import { exampleOperations } from "../support/operations.js";
import { builtSchema, sharingOf } from "../support/built-schema.js";

const DIRECTORY = join(packageRoot(), "schema/operations/web");
const files = readdirSync(DIRECTORY)
  .filter((file) => file.endsWith(".graphql"))
  .map((file) => {
    const text = readFileSync(join(DIRECTORY, file), "utf8");
    return { file, text, document: parse(text) };
  });
const whole = concatAST(files.map(({ document }) => document));
const alone = separateOperations(whole);
const operationFirst = (a: { kind: Kind }, b: { kind: Kind }): number =>
  Number(b.kind === Kind.OPERATION_DEFINITION) - Number(a.kind === Kind.OPERATION_DEFINITION);
const operations = files.flatMap(({ file, text, document }) =>
  document.definitions
    .filter((one): one is OperationDefinitionNode => one.kind === Kind.OPERATION_DEFINITION)
    .map((definition) => {
      const name = definition.name?.value ?? "";
      const before = text.slice(0, definition.loc!.start);
      return {
        file,
        name,
        definition,
        before,
        sent: print({ ...alone[name]!, definitions: alone[name]!.definitions.toSorted(operationFirst) }),
      };
    }),
);
const nameOf = ({ name, file }) => `${name} in ${file}`;

/**
 * Returns an operation as Graphcache sends it, with `__typename` in every selection set. For subscriptions, lean-
 * document.ts removes most of them.
 */
function asGraphcacheSends(text: string): string {
  const document = formatDocument(parse(text)) as DocumentNode;
  return text.startsWith("subscription") ? leanText(document) : print(document);
}

/** Every field of a document with its type, such as `QuorumNotMet.present`. */
function fieldsOf(document: DocumentNode): Set<string> {
  const types = new TypeInfo(builtSchema);
  const found = new Set<string>();
  visit(
    document,
    visitWithTypeInfo(types, {
      Field: ({ name, alias }) => void found.add(`${types.getParentType()?.name}.${(alias ?? name).value}`),
    }),
  );
  return found;
}

/** Returns the domain error types in docs/reference/errors.md, with their codes. */
function errorTypes(): Map<string, string> {
  const catalogue = readFileSync(join(packageRoot(), "docs/reference/errors.md"), "utf8");
  return new Map([...catalogue.matchAll(/^\| `([A-Z_]+)` \| (\w+) \|/gm)].map(([, code, type]) => [type!, code!]));
}

describe("the GraphQL operations of the web app", () => {
  it("have unique names in all of schema/operations, and so have their fragments", () => {
    const names = [...operations, ...exampleOperations].map(({ name }) => name);
    expect(operations.length).toBeGreaterThan(20);
    expect(names.filter((name, index) => name === "" || names.indexOf(name) !== index)).toEqual([]);
    const fragments = whole.definitions.flatMap((one) =>
      one.kind === Kind.FRAGMENT_DEFINITION ? [one.name.value] : [],
    );
    expect(fragments.filter((name, index) => fragments.indexOf(name) !== index)).toEqual([]);
  });

  it("have a comment that says what they do", () => {
    const bare = operations.filter(({ before }) => !/(^|\n)# [A-Z].{10,}[.?]\n$/.test(before));
    expect(bare.map(({ name }) => name)).toEqual([]);
  });

  it("use all of their fragments", () => {
    const spread = new Set<string>();
    visit(whole, { FragmentSpread: ({ name }) => void spread.add(name.value) });
    const unused = whole.definitions.filter(
      (one) => one.kind === Kind.FRAGMENT_DEFINITION && !spread.has(one.name.value),
    );
    expect(unused.map((one) => one.kind === Kind.FRAGMENT_DEFINITION && one.name.value)).toEqual([]);
  });

  itForAll("are valid and within the limits of the server", operations, nameOf, ({ sent }) => {
    for (const text of [sent, asGraphcacheSends(sent)]) {
      const document = parse(text, { maxTokens: LIMITS.tokens });
      const errors = [...validate(builtSchema, document), ...validate(builtSchema, document, limitRules(false))];
      expect(errors.map(({ message }) => message)).toEqual([]);
    }
  });

  const subscriptions = operations.filter(({ definition }) => definition.operation === OperationTypeNode.SUBSCRIPTION);
  // The events of these go to one person or delegation only, or to the few people who run the polls of a presentation or translate.
  const shared = subscriptions.filter(
    ({ name }) =>
      ![
        "BreakoutOwnSupport",
        "DelegateOwnEvents",
        "LiveTranslationDesk",
        "OwnNoticeChanges",
        "RoomLanguages",
        "PresentationPolls",
      ].includes(name),
  );
  itForAll("are executed once for all subscribers with the same access", shared, nameOf, ({ name, sent }) => {
    expect(sharingOf(builtSchema, parse(asGraphcacheSends(sent)), name)).toMatchObject({
      isShareable: true,
      cursorVariable: /^(OpenPolls|Live)/.test(name) ? null : "after", // these send states, not events
    });
  });

  it("RoundTableEvents uses at most 65 % of the allowed tokens, as the app sends it", () => {
    const { sent } = subscriptions.find(({ name }) => name === "RoundTableEvents")!;
    expect(parse(asGraphcacheSends(sent)).tokenCount).toBeLessThanOrEqual(LIMITS.tokens * 0.65);
  });

  const mutations = operations.filter(({ definition }) => definition.operation === OperationTypeNode.MUTATION);
  itForAll("select the fields that their error messages need", mutations, nameOf, ({ definition, sent }) => {
    const fields = fieldsOf(parse(sent));
    const codes = errorTypes();
    const messages = messagesOf("pages", "en");
    const [root] = definition.selectionSet.selections;
    const field = root?.kind === Kind.FIELD ? builtSchema.getMutationType()!.getFields()[root.name.value] : undefined;
    const answer = field && "ofType" in field.type ? field.type.ofType : field?.type;
    const errors = isUnionType(answer) ? answer.getTypes().filter(({ name }) => codes.has(name)) : [];
    const missing = errors.flatMap(({ name }) =>
      [...messages[`refusal.${codes.get(name)}`]!.matchAll(/\{(\w+)[,}]/g)]
        .map(([, fact]) => `${name}.${fact}`)
        .filter((fact) => !fields.has(fact)),
    );
    expect(missing).toEqual([]);
  });
});
