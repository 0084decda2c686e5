import { readFileSync } from "node:fs";
import {
  buildSchema,
  type FieldNode,
  getNamedType,
  getNullableType,
  type GraphQLObjectType,
  isListType,
  type OperationDefinitionNode,
  parse,
  type SelectionSetNode,
  valueFromASTUntyped,
} from "graphql";

const schema = buildSchema(readFileSync("schema/schema.graphql", "utf8"));

/** What Relay's compiler makes of a subscription without variables, aliases, fragments and abstract types. */
export function compileForRelay(text: string): object {
  const { name, selectionSet } = parse(text).definitions[0] as OperationDefinitionNode;
  const selections = selectionsOf(selectionSet, schema.getSubscriptionType()!);
  const common = { name: name!.value, argumentDefinitions: [], selections };
  return {
    kind: "Request",
    fragment: { ...common, kind: "Fragment", type: "Subscription" },
    operation: { ...common, kind: "Operation" },
    params: { name: name!.value, cacheID: text, id: null, metadata: {}, operationKind: "subscription", text },
  };
}

function selectionsOf({ selections }: SelectionSetNode, parent: GraphQLObjectType): object[] {
  return (selections as FieldNode[]).map(({ name: { value: name }, arguments: given, selectionSet }) => {
    if (!selectionSet) return { kind: "ScalarField", name };
    const { type } = parent.getFields()[name]!;
    const object = getNamedType(type) as GraphQLObjectType;
    const args = given!.map(({ name, value }) => ({
      kind: "Literal",
      name: name.value,
      value: valueFromASTUntyped(value),
    }));
    return {
      kind: "LinkedField",
      name,
      args: args.length > 0 ? args : null,
      concreteType: object.name,
      plural: isListType(getNullableType(type)),
      selections: selectionsOf(selectionSet, object),
    };
  });
}
