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

/** Returns the rest of a sentence that refuses a field. A field that is not shareable is refused without one too. */
export type AdviceFor = (field: string, isShareable: boolean) => string | undefined;

/** One field of the live object, with all that is selected below it. It can be executed without the others. */
export interface Part {
  readonly nodes: readonly FieldNode[];
  readonly isChangedBy: (event: LiveEvent) => boolean;
}

/** What a live query selects with its variables. */
export class Selection {
  readonly parts: readonly Part[];

  /** Throws `BAD_USER_INPUT` if a field cannot be live. */
  constructor(
    private readonly info: GraphQLResolveInfo,
    rule: ChangeRule,
    private readonly adviceFor?: AdviceFor,
  ) {
    const { schema, fragments, variableValues, returnType, fieldNodes } = info;
    const type = getNamedType(returnType) as GraphQLObjectType;
    const refused: Refused = new Map();
    this.parts = [...collectSubfields(schema, fragments, variableValues, type, fieldNodes).values()].map((nodes) => ({
      nodes,
      isChangedBy: rule(this.fieldsIn(nodes, refused)),
    }));
    if (refused.size > 0) throw notLive(refused);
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

  /** Returns the live fields at any depth, and adds the others to `refused`. */
  private fieldsIn(nodes: readonly FieldNode[], refused: Refused): Set<string> {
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
          const field = `${parent.name}.${name.value}`;
          const isShareable = isShareableField(schema, parent, name.value);
          const advice = this.adviceFor?.(field, isShareable);
          if (advice || !isShareable) {
            refused.set(field, advice);
            return false; // what is below it does not matter
          }
          for (const type of isAbstractType(parent) ? schema.getPossibleTypes(parent) : [parent])
            fields.add(`${type.name}.${name.value}`);
          return undefined;
        },
      });
      visit(root, visitor);
    }
    return fields;
  }
}

/** Fields with their advice. */
type Refused = Map<string, string | undefined>;

function notLive(refused: Refused): RequestError {
  const fields = [...refused.keys()];
  if ([...refused.values()].includes(undefined)) return notShareable(fields);
  const sentences = [...refused].map(([field, advice]) => `${field} ${advice}`);
  return new RequestError("BAD_USER_INPUT", `Not every selected field can be live. ${sentences.join(" ")}`);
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
