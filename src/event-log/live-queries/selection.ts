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

/** A field of the document that returns the live object, with the parts below it. */
interface Holder {
  readonly node: FieldNode;
  readonly parts: readonly Part[];
}

/** What a live query selects with its variables. */
export class Selection {
  readonly parts: readonly Part[];
  /** Whether the live object is a field of the result, and not the result itself. */
  readonly isNested: boolean;
  private readonly holders: readonly Holder[];

  /** Throws `BAD_USER_INPUT` if a field cannot be live. With `objectField`, the live object is this field of the result. */
  constructor(
    private readonly terms: SelectionTerms,
    objectField?: string,
  ) {
    const { info, changeRule } = terms;
    const rootType = getNamedType(info.returnType) as GraphQLObjectType;
    const type = objectField ? (getNamedType(rootType.getFields()[objectField]!.type) as GraphQLObjectType) : rootType;
    const fields = objectField ? subfieldsOf(info, rootType, info.fieldNodes) : [];
    const holding = objectField ? fields.filter(([node]) => node!.name.value === objectField) : [info.fieldNodes];
    const refused: Refused = new Map();
    this.holders = holding.map((holderNodes) => ({
      node: holderNodes[0]!,
      parts: subfieldsOf(info, type, holderNodes).map((nodes) => ({
        nodes,
        isChangedBy: changeRule(this.fieldsIn(type, nodes, refused)),
      })),
    }));
    if (refused.size > 0) throw notLive(refused);
    this.parts = this.holders.flatMap(({ parts }) => parts);
    this.isNested = objectField !== undefined;
  }

  /** The key of the subscription's field in a result. */
  get rootKey(): string {
    return String(this.terms.info.path.key);
  }

  get wholeDocument(): DocumentNode {
    return this.documentWith(this.terms.info.fieldNodes);
  }

  documentFor(parts: readonly Part[]): DocumentNode {
    const wanted = new Set(parts);
    const holders = this.holders.map(({ node, parts: all }) => ({
      ...node,
      selectionSet: selectionSetOf(all.filter((part) => wanted.has(part)).flatMap(({ nodes }) => nodes)),
    }));
    if (!this.isNested) return this.documentWith(holders);
    return this.documentWith([{ ...this.terms.info.fieldNodes[0]!, selectionSet: selectionSetOf(holders) }]);
  }

  private documentWith(rootNodes: readonly FieldNode[]): DocumentNode {
    const { operation, fragments } = this.terms.info;
    return {
      kind: Kind.DOCUMENT,
      definitions: [{ ...operation, selectionSet: selectionSetOf(rootNodes) }, ...Object.values(fragments)],
    };
  }

  /** Returns the live fields at any depth, and adds the others to `refused`. */
  private fieldsIn(objectType: GraphQLObjectType, nodes: readonly FieldNode[], refused: Refused): Set<string> {
    const { schema, fragments } = this.terms.info;
    const fields = new Set<string>();
    // The loop also reaches the fragments that it adds, each of them once.
    const roots = new Set<SelectionSetNode | FragmentDefinitionNode>([selectionSetOf(nodes)]);
    for (const root of roots) {
      const types = new TypeInfo(schema, objectType);
      const visitor = visitWithTypeInfo(types, {
        FragmentSpread: ({ name }) => void roots.add(fragments[name.value]!),
        Field: ({ name }) => {
          const parent = types.getParentType()!;
          const field = `${parent.name}.${name.value}`;
          const isShareable = isShareableField(schema, parent, name.value);
          const advice = this.terms.adviceFor?.(field, isShareable);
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

/** What the document and the domain say about the fields of a live query. */
export interface SelectionTerms {
  readonly info: GraphQLResolveInfo;
  readonly changeRule: ChangeRule;
  readonly adviceFor?: AdviceFor;
}

/** Returns the nodes of each key below a field. */
function subfieldsOf(
  { schema, fragments, variableValues }: GraphQLResolveInfo,
  type: GraphQLObjectType,
  nodes: readonly FieldNode[],
): (readonly FieldNode[])[] {
  return [...collectSubfields(schema, fragments, variableValues, type, nodes).values()];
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
