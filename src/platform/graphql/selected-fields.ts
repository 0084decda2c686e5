import { assertObjectType, type GraphQLResolveInfo } from "graphql";
import { collectSubfields } from "graphql/execution/collectFields.js";

/** Returns the names of the fields that the client selects on a result of this type, also in fragments and under aliases. */
export function selectedFields(
  { schema, fragments, variableValues, fieldNodes }: GraphQLResolveInfo,
  typeName: string,
): string[] {
  const type = assertObjectType(schema.getType(typeName));
  return [...collectSubfields(schema, fragments, variableValues, type, fieldNodes).values()].map(
    ([node]) => node!.name.value,
  );
}
