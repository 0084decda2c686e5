import type { GraphQLSchema } from "graphql";

/** Types for tests; the build itself is plain JavaScript. */
export function readModules(
  schema: GraphQLSchema,
  domainDirectory: string,
): readonly {
  readonly id: string;
  readonly operations: readonly { readonly kind: string; readonly field: { readonly name: string } }[];
}[];

export function readGroups(domainDirectory: string): ReadonlyMap<string, string>;
