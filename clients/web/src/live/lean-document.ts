import type { ASTNode, DocumentNode, FragmentDefinitionNode } from "graphql";
import { stringifyDocument } from "urql";

/**
 * Returns an operation as text, with fewer tokens. urql adds `__typename` to every selection set. The cache needs it
 * once per object, so it is removed from fragments. A fragment that has only inline fragments is replaced by them.
 */
export function leanText(document: DocumentNode): string {
  const lean = leanNode(document, new Map());
  const wrappers = new Map(
    lean.definitions.filter(isWrapper).map((one) => [one.name.value, one.selectionSet.selections]),
  );
  return stringifyDocument(
    leanNode({ ...lean, definitions: lean.definitions.filter((one) => !isWrapper(one)) }, wrappers),
  );
}

const isWrapper = (node: ASTNode): node is FragmentDefinitionNode =>
  (node.kind as string) === "FragmentDefinition" &&
  (node as FragmentDefinitionNode).selectionSet.selections.every(({ kind }) => (kind as string) === "InlineFragment");

type Selecting = ASTNode & {
  readonly selectionSet?: { readonly kind: "SelectionSet"; readonly selections: readonly ASTNode[] } | undefined;
  readonly definitions?: readonly ASTNode[];
};

function leanNode<Node extends ASTNode>(node: Node, wrappers: ReadonlyMap<string, readonly ASTNode[]>): Node {
  const { definitions, selectionSet } = node as Selecting;
  const kind: string = node.kind;
  if (definitions) return { ...node, definitions: definitions.map((one) => leanNode(one, wrappers)) };
  if (!selectionSet) return node;
  const isFragment = kind === "InlineFragment" || kind === "FragmentDefinition";
  const selections = selectionSet.selections
    .filter((one) => !(isFragment && isTypename(one)))
    .flatMap((one) => ((one.kind as string) === "FragmentSpread" ? wrappers.get(nameOf(one)!) : null) ?? one)
    .map((one) => leanNode(one, wrappers));
  return { ...node, selectionSet: { ...selectionSet, selections } };
}

const nameOf = (node: ASTNode): string | undefined => (node as { name?: { value: string } }).name?.value;

const isTypename = (node: ASTNode): boolean => (node.kind as string) === "Field" && nameOf(node) === "__typename";
