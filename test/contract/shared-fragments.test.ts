import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import {
  type ASTNode,
  type ExecutableDefinitionNode,
  type FragmentDefinitionNode,
  Kind,
  parse,
  print,
  type SelectionSetNode,
  TypeInfo,
  visit,
  visitWithTypeInfo,
} from "graphql";
import { packageRoot } from "../../src/platform/package-root.js";
import { builtSchema, sharingOf } from "../support/built-schema.js";

const DIRECTORY = join(packageRoot(), "schema/operations/web");
const definitions = readdirSync(DIRECTORY)
  .filter((file) => file.endsWith(".graphql"))
  .flatMap((file) => parse(readFileSync(join(DIRECTORY, file), "utf8")).definitions as ExecutableDefinitionNode[]);
const fragments = new Map(
  definitions.flatMap((definition) =>
    definition.kind === Kind.FRAGMENT_DEFINITION ? [[definition.name.value, definition] as const] : [],
  ),
);

// A copy does not get a field that is added to the fragment. The cache then lacks it after each event, and asks the server.
it("no subscription of the web app repeats the fields of a shareable fragment of its queries", () => {
  const shareable = usedBy("query")
    .filter((definition) => definition.kind === Kind.FRAGMENT_DEFINITION)
    .filter(isShareable);
  const repeated: string[] = [];
  const types = new TypeInfo(builtSchema);
  for (const definition of usedBy("subscription")) {
    const visitor = visitWithTypeInfo(types, {
      SelectionSet(selectionSet) {
        const [selected, spread] = [pathsOf(selectionSet), fragmentsIn(selectionSet)];
        for (const fragment of shareable) {
          if (fragment.typeCondition.name.value !== types.getParentType()!.name) continue;
          if (fragment.selectionSet === selectionSet || spread.includes(fragment)) continue;
          if (pathsOf(fragment.selectionSet).every((path) => selected.includes(path)))
            repeated.push(`${definition.name!.value} should spread ${fragment.name.value}`);
        }
      },
    });
    visit(definition, visitor);
  }
  expect(shareable.map(({ name }) => name.value)).toContain("TextComment");
  expect(repeated).toEqual([]);
});

/** The operations of one kind, with their fragments. */
function usedBy(kind: string): ExecutableDefinitionNode[] {
  const operations = definitions.filter((definition) => "operation" in definition && definition.operation === kind);
  return [...new Set([...operations, ...operations.flatMap(fragmentsIn)])];
}

function fragmentsIn(node: ASTNode): FragmentDefinitionNode[] {
  const spread: FragmentDefinitionNode[] = [];
  visit(node, { FragmentSpread: ({ name }) => void spread.push(fragments.get(name.value)!) });
  return spread.flatMap((fragment) => [fragment, ...fragmentsIn(fragment)]);
}

function isShareable(fragment: FragmentDefinitionNode): boolean {
  return sharingOf(builtSchema, { kind: Kind.DOCUMENT, definitions: [fragment, ...fragmentsIn(fragment)] }).isShareable;
}

/** Each selected leaf with the fields and arguments that lead to it. */
function pathsOf({ selections }: SelectionSetNode): string[] {
  return selections.flatMap((selection) => {
    if (selection.kind === Kind.FRAGMENT_SPREAD) return pathsOf(fragments.get(selection.name.value)!.selectionSet);
    if (selection.kind === Kind.INLINE_FRAGMENT) return pathsOf(selection.selectionSet);
    const field = `${selection.name.value}(${selection.arguments?.map(print).join() ?? ""})`;
    return selection.selectionSet ? pathsOf(selection.selectionSet).map((path) => `${field}.${path}`) : field;
  });
}
