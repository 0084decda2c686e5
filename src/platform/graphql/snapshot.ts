import { type DocumentNode, getOperationAST, Kind, OperationTypeNode, visit } from "graphql";

/** A query that selects one of these fields reads all its data in one snapshot of the database. */
const CURSOR_FIELDS = ["liveCursor", "liveCursors"];

/** Returns whether the operation is a query that selects a live cursor at any depth. */
export function wantsSnapshot(document: DocumentNode, operationName: string | null | undefined): boolean {
  if (getOperationAST(document, operationName)?.operation !== OperationTypeNode.QUERY) return false;
  let found = false;
  visit(document, {
    [Kind.FIELD]: {
      enter: (node: { name: { value: string } }) => {
        if (CURSOR_FIELDS.includes(node.name.value)) found = true;
      },
    },
  });
  return found;
}
