import {
  type DocumentNode,
  type FieldNode,
  getNamedType,
  type GraphQLObjectType,
  type GraphQLResolveInfo,
  isAbstractType,
  Kind,
  TypeInfo,
  visit,
  visitWithTypeInfo,
  type FragmentDefinitionNode,
  type SelectionSetNode,
} from "graphql";
import { collectSubfields } from "graphql/execution/collectFields.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { isShareableField } from "../../platform/graphql/sharing.js";
import type { LiveEvent } from "../live-event.js";

/** Takes fields such as `Amendment.state`, and returns a test for the events that can change one of them. */
export type ChangeRule = (fields: ReadonlySet<string>) => (event: LiveEvent) => boolean;

/** One field of the live object, with all that is selected below it. It can be executed without the others. */
export interface Part {
  readonly nodes: readonly FieldNode[];
  readonly isChangedBy: (event: LiveEvent) => boolean;
}

/** What a live query selects with its variables. */
export class Selection {
  readonly parts: readonly Part[];

  /** Throws `BAD_USER_INPUT` if a field depends on the viewer. */
  constructor(
    private readonly info: GraphQLResolveInfo,
    rule: ChangeRule,
  ) {
    const { schema, fragments, variableValues, returnType, fieldNodes } = info;
    const type = getNamedType(returnType) as GraphQLObjectType;
    const personal = new Set<string>();
    this.parts = [...collectSubfields(schema, fragments, variableValues, type, fieldNodes).values()].map((nodes) => ({
      nodes,
      isChangedBy: rule(this.fieldsIn(nodes, personal)),
    }));
    if (personal.size > 0) throw notShareable([...personal]);
  }

  /** The key of the live object in a result. */
  get rootKey(): string {
    return String(this.info.path.key);
  }

  documentFor(parts: readonly Part[]): DocumentNode {
    const { operation, fieldNodes, fragments } = this.info;
    const root = { ...fieldNodes[0]!, selectionSet: selectionSetOf(parts.flatMap(({ nodes }) => nodes)) };
    return {
      kind: Kind.DOCUMENT,
      definitions: [{ ...operation, selectionSet: selectionSetOf([root]) }, ...Object.values(fragments)],
    };
  }

  /** Returns the shareable fields at any depth, and adds the others to `personal`. */
  private fieldsIn(nodes: readonly FieldNode[], personal: Set<string>): Set<string> {
    const { schema, fragments, returnType } = this.info;
    const fields = new Set<string>();
    // The loop also reaches the fragments that it adds, each of them once.
    const roots = new Set<SelectionSetNode | FragmentDefinitionNode>([selectionSetOf(nodes)]);
    for (const root of roots) {
      const types = new TypeInfo(schema, returnType);
      const visitor = visitWithTypeInfo(types, {
        FragmentSpread: ({ name }) => void roots.add(fragments[name.value]!),
        Field: ({ name }) => {
          const parent = types.getParentType()!;
          if (!isShareableField(schema, parent, name.value)) personal.add(`${parent.name}.${name.value}`);
          else
            for (const type of isAbstractType(parent) ? schema.getPossibleTypes(parent) : [parent])
              fields.add(`${type.name}.${name.value}`);
        },
      });
      visit(root, visitor);
    }
    return fields;
  }
}

export function notShareable(fields: readonly string[]): RequestError {
  return new RequestError(
    "BAD_USER_INPUT",
    `This subscription takes only fields that are equal for all viewers with the same rights. Load these with a query: ${fields.join(", ")}.`,
  );
}

function selectionSetOf(selections: readonly FieldNode[]): SelectionSetNode {
  return { kind: Kind.SELECTION_SET, selections };
}
