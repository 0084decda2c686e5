/**
 * Writes clients/web/src/api/generated/ from schema/schema.graphql and schema/operations/web/. `types.ts` contains the
 * types of all operations. Each file of operations gets a module of its own, so that a page loads only the operations
 * it uses. scripts/prepare.mjs runs this program when its inputs have changed.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { codegen } from "@graphql-codegen/core";
import * as operationsPlugin from "@graphql-codegen/typescript-operations";
import {
  buildSchema,
  concatAST,
  getNamedType,
  isAbstractType,
  isObjectType,
  Kind,
  parse,
  print,
  separateOperations,
  stripIgnoredCharacters,
  typeFromAST,
  TypeInfo,
  visit,
  visitWithTypeInfo,
} from "graphql";

const here = dirname(fileURLToPath(import.meta.url));
const SCHEMA = join(here, "../../schema/schema.graphql");
const DOCUMENTS = join(here, "../../schema/operations/web");
const OUTPUT = join(here, "src/api/generated");
/** The type of an operation as text, which carries the types of its result and variables. */
const TEXT_TYPE = "export type Text<Data, Variables> = string & { readonly types?: (variables: Variables) => Data };";
const NOTE = "// Written by clients/web/generate.mjs from schema/: edit the operations there, not this file.";

const schemaText = readFileSync(SCHEMA, "utf8");
const schema = buildSchema(schemaText);
const documents = readdirSync(DOCUMENTS)
  .filter((file) => file.endsWith(".graphql"))
  .map((file) => ({ location: file, document: parse(readFileSync(join(DOCUMENTS, file), "utf8")) }));
const separate = separateOperations(concatAST(documents.map(({ document }) => document)));

/** The names of the object types that the operations select. */
const selected = new Set();
const info = new TypeInfo(schema);
for (const { document } of documents)
  visit(
    document,
    visitWithTypeInfo(info, {
      Field: () => {
        const type = getNamedType(info.getType());
        const types = isAbstractType(type) ? schema.getPossibleTypes(type) : [type];
        for (const { name } of types) selected.add(name);
      },
    }),
  );

/** Selected object types without an id. A cache stores them inside of their parent object. */
const keyless = Object.values(schema.getTypeMap())
  .filter((type) => isObjectType(type) && selected.has(type.name) && !type.getFields().id)
  .map(({ name }) => name);

/**
 * Interfaces and unions that the operations mention, with their object types. Without this list, the cache would have
 * to guess which fragments apply to an object.
 */
const possibleTypes = {};
for (const { document } of documents)
  visit(document, {
    NamedType: ({ name }) => {
      const type = schema.getType(name.value);
      if (isAbstractType(type)) possibleTypes[type.name] = schema.getPossibleTypes(type).map((one) => one.name);
    },
  });

async function types() {
  const text = await codegen({
    schema: parse(schemaText),
    documents,
    config: {
      scalars: { ID: "string", Date: "string", DateTime: "string" },
      enumsAsTypes: true,
      nonOptionalTypename: true,
      dedupeFragments: true,
    },
    filename: "types.ts",
    plugins: [{ operations: {} }],
    pluginMap: { operations: operationsPlugin },
  });
  return `${NOTE}\n${text}\n/** Object types without an id. A cache stores them inside of their parent object. */
export const KEYLESS: readonly string[] = ${JSON.stringify(keyless)};

/** The abstract types that the operations mention, with their object types. */
export const POSSIBLE_TYPES: Readonly<Record<string, string[]>> = ${JSON.stringify(possibleTypes)};\n`;
}

/** Code for one operation with the fragments that it needs. It is parsed when the module is loaded. */
function constant({ name: { value }, operation, variableDefinitions }) {
  const kind = operation[0].toUpperCase() + operation.slice(1);
  const text = JSON.stringify(stripIgnoredCharacters(print(separate[value])));
  let code = `/* @__PURE__ */ gql<Types.${value}${kind}, Types.${value}${kind}Variables>(${text})`;
  // `sendWithKey()` reads this mark.
  if (operation === "mutation" && !variableDefinitions.some(takesKey))
    code = `/* @__PURE__ */ Object.assign(${code}, { takesNoKey: true })`;
  return `export const ${value}Document = ${code};`;
}

function takesKey({ variable, type }) {
  return variable.name.value === "input" && "idempotencyKey" in getNamedType(typeFromAST(schema, type)).getFields();
}

/** The pages for signing in and joining work before a GraphQL client is loaded, so their operations stay plain text. */
const PLAIN_TEXT = ["sign-in.graphql", "join.graphql", "invitation.graphql", "signed-out.graphql"];

function text({ name: { value }, operation }) {
  const type = `Types.${value}${operation[0].toUpperCase()}${operation.slice(1)}`;
  const document = JSON.stringify(stripIgnoredCharacters(print(separate[value])));
  return `export const ${value}: Text<${type}, ${type}Variables> = ${document};`;
}

function documentsOf({ document, location }) {
  const operations = document.definitions.filter(({ kind }) => kind === Kind.OPERATION_DEFINITION);
  if (operations.length === 0) return null;
  if (PLAIN_TEXT.includes(location))
    return `${NOTE}\nimport type * as Types from "./types.js";\n\n${TEXT_TYPE}\n\n${operations.map(text).join("\n")}\n`;
  return `${NOTE}\nimport { gql } from "urql";\nimport type * as Types from "./types.js";\n\n${operations.map(constant).join("\n")}\n`;
}

const outputs = new Map([["types.ts", await types()]]);
for (const file of documents) {
  const text = documentsOf(file);
  if (text) outputs.set(file.location.replace(".graphql", ".ts"), text);
}
// Files are replaced one by one, because the development server may be reading the folder.
mkdirSync(OUTPUT, { recursive: true });
for (const [name, text] of outputs) writeFileSync(join(OUTPUT, name), text);
for (const name of readdirSync(OUTPUT)) if (!outputs.has(name)) rmSync(join(OUTPUT, name), { recursive: true });
