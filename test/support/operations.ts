import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { concatAST, Kind, type OperationDefinitionNode, parse, print, separateOperations } from "graphql";
import { variablesOf } from "../../clients/playground/variables.mjs";
import { publishedSchema } from "./published-schema.js";

const DIRECTORY = fileURLToPath(new URL("../../schema/operations", import.meta.url));

export interface ExampleOperation {
  readonly name: string;
  readonly file: string;
  readonly definition: OperationDefinitionNode;
  /** With the fragments it needs, as a client sends it. */
  readonly text: string;
  /** The comment line directly above the operation; empty if there is none. */
  readonly lineAbove: string;
}

/** Every operation in schema/operations. */
export const exampleOperations: readonly ExampleOperation[] = readdirSync(DIRECTORY)
  .filter((file) => file.endsWith(".graphql"))
  .flatMap(readOperations);

/** Every operation of the web app by name, with the fragments that it needs. */
export const webOperations: ReadonlyMap<string, string> = new Map(
  Object.entries(
    separateOperations(
      concatAST(
        readdirSync(join(DIRECTORY, "web")).map((file) => parse(readFileSync(join(DIRECTORY, "web", file), "utf8"))),
      ),
    ),
  ).map(([name, document]) => [name, print(document)]),
);

/** The variables that the playground suggests, by operation. */
export const exampleVariables: Record<string, Record<string, unknown>> = Object.fromEntries(
  exampleOperations.map(({ name, definition }) => [name, variablesOf(publishedSchema, definition)]),
);

function readOperations(file: string): ExampleOperation[] {
  const source = readFileSync(join(DIRECTORY, file), "utf8");
  const document = parse(source);
  const alone = separateOperations(document);
  return document.definitions.flatMap((definition) => {
    if (definition.kind !== Kind.OPERATION_DEFINITION) return [];
    const name = definition.name?.value ?? "";
    const lineAbove = source.slice(0, definition.loc!.start).trimEnd().split("\n").at(-1)!;
    const touches = source.slice(0, definition.loc!.start).endsWith(`${lineAbove}\n`);
    return { name, file, definition, text: print(alone[name]!), lineAbove: touches ? lineAbove : "" };
  });
}
