import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { concatAST, type DocumentNode, type FieldNode, Kind, parse, print, separateOperations, visit } from "graphql";
import { packageRoot } from "../src/platform/package-root.js";
import type { GraphqlRequest } from "./messages.js";

const read = (...path: string[]): DocumentNode => parse(readFileSync(join(...path), "utf8"));
const textsOf = (document: DocumentNode): Map<string, string> =>
  new Map(Object.entries(separateOperations(document)).map(([name, operation]) => [name, print(operation)]));
const contract = textsOf(read(packageRoot(), "schema/operations/contract.graphql"));
const webByRoot = new Map<string, Map<string, string>>();

/** Returns a request with an operation of the contract and the fragments that it needs, as clients send it. */
export function contractRequest(name: string, variables: object, token?: string): GraphqlRequest {
  return requestOf(contract, name, variables, token);
}

/** Returns the same with an operation of the web app, which also selects `__typename` of each object. */
export function webRequest(name: string, variables: object, token?: string, root = packageRoot()): GraphqlRequest {
  return requestOf(webOperations(root), name, variables, token);
}

/** Returns the operations of the web app in a checkout, by name. */
export function webOperations(root: string): ReadonlyMap<string, string> {
  if (!webByRoot.has(root)) {
    const folder = join(root, "schema/operations/web");
    webByRoot.set(root, textsOf(withTypenames(concatAST(readdirSync(folder).map((file) => read(folder, file))))));
  }
  return webByRoot.get(root)!;
}

function withTypenames(document: DocumentNode): DocumentNode {
  const typename: FieldNode = { kind: Kind.FIELD, name: { kind: Kind.NAME, value: "__typename" } };
  return visit(document, {
    Field: {
      leave: ({ selectionSet, ...field }) =>
        selectionSet && {
          ...field,
          selectionSet: { ...selectionSet, selections: [...selectionSet.selections, typename] },
        },
    },
  });
}

function requestOf(
  operations: ReadonlyMap<string, string>,
  name: string,
  variables: object,
  token: string | undefined,
): GraphqlRequest {
  const query = operations.get(name);
  if (!query) throw new Error(`There is no operation ${name}.`);
  return { query, operationName: name, variables, token };
}

/** Returns the variable `filterBy` that the web app of a checkout sends with `RoundTableEvents`. */
export function mainFilterOf(root: string): { readonly exceptKinds: readonly string[] } {
  const source = readFileSync(join(root, "clients/web/src/live/round-table-feed.ts"), "utf8");
  return { exceptKinds: JSON.parse(/exceptKinds: (\[.*?\])/.exec(source)?.[1] ?? "[]") as string[] };
}

export const MAIN_FILTER = mainFilterOf(packageRoot());
