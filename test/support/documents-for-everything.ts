import { getNamedType, isAbstractType, isObjectType } from "graphql";
import { endCodesOf } from "./viewers.js";
import type { Client } from "./client.js";
import { everySelection, minimalOperation, publishedSchema, type RootField } from "./published-schema.js";

/** The server rejects documents with more than 1,000 tokens. The rest is for a cursor that a test adds. */
const MAX_TOKENS = 990;

/**
 * Returns documents that select everything that can be reached in `depth` steps from a query or a subscription. The
 * server also limits the depth. Therefore `client` tries each document with ids that do not exist, and a rejected
 * document is split in half.
 */
export async function documentsForEverything(client: Client, root: RootField, depth: number): Promise<string[]> {
  const { query, variables } = minimalOperation(root);
  const documentOf = (selections: readonly string[]): string =>
    selections.length === 0 ? query : query.replace("{ __typename }", `{ ${selections.join(" ")} }`);

  const parts: string[][] = [[]];
  for (const selection of selectionsOf(root, depth)) {
    if (tokensIn(documentOf([...parts.at(-1)!, selection])) > MAX_TOKENS) parts.push([]);
    parts.at(-1)!.push(selection);
  }
  return splitEach(parts);

  async function splitEach(lists: readonly (readonly string[])[]): Promise<string[]> {
    if (root.kind !== "subscription") return (await Promise.all(lists.map(splitIfTooLarge))).flat();
    // Too many operations on a socket get the same error as a document that is too large.
    const documents: string[] = [];
    for (const list of lists) documents.push(...(await splitIfTooLarge(list)));
    return documents;
  }

  async function splitIfTooLarge(selections: readonly string[]): Promise<string[]> {
    const document = documentOf(selections);
    if (!(await isTooLarge(document))) return [document];
    if (selections.length === 1) return []; // Even this selection alone exceeds the limits, so no client can use it.
    const middle = Math.ceil(selections.length / 2);
    return splitEach([selections.slice(0, middle), selections.slice(middle)]);
  }

  async function isTooLarge(document: string): Promise<boolean> {
    const codes =
      root.kind === "subscription"
        ? await endCodesOf(client.subscribe(document, variables))
        : ((await client.send(document, variables)).errors ?? []).map(({ extensions }) => extensions.code);
    return codes.includes("LIMIT_EXCEEDED");
  }
}

function selectionsOf(root: RootField, depth: number): string[] {
  const type = getNamedType(root.field.type);
  if (isObjectType(type)) return everySelection(type, depth);
  if (!isAbstractType(type)) return [];
  return publishedSchema
    .getPossibleTypes(type)
    .flatMap((one) => everySelection(one, depth).map((place) => `... on ${one.name} { ${place} }`));
}

function tokensIn(document: string): number {
  return document.match(/\w+|\.{3}|[^\s\w,]/g)!.length;
}
