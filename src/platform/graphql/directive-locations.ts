import { DirectiveLocation, type GraphQLSchema } from "graphql";

/**
 * graphql-js allows `@deprecated` on the definition of a directive, and says so in the introspection. Clients that do not
 * know this location, such as Python's gql with graphql-core 3.2, then reject the whole schema. No directive of this API is
 * deprecated. All schemas of a process share the object that this changes.
 */
export function hideNewDirectiveLocation(schema: GraphQLSchema): void {
  const deprecated = schema.getDirective("deprecated")!;
  deprecated.locations = deprecated.locations.filter((one) => one !== DirectiveLocation.DIRECTIVE_DEFINITION);
}
