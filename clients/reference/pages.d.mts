import type { GraphQLSchema } from "graphql";

/** Types for tests; the build itself is plain JavaScript. */
export function renderReference(sources: {
  readonly schema: GraphQLSchema;
  readonly coreSchema: GraphQLSchema;
  readonly coreOperations: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly modules: readonly object[];
  readonly examples: readonly object[];
  readonly introduction: string;
}): {
  readonly navigation: string;
  readonly pages: Readonly<Record<string, string>>;
  readonly names: readonly {
    readonly name: string;
    readonly path: string;
    readonly isCore: boolean;
  }[];
  readonly core: { readonly navigation: string; readonly pages: Readonly<Record<string, string>> };
};
