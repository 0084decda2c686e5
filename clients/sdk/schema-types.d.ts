/** The object types of each interface and union. Without them, a cache drops fragments such as `... on DomainError`. */
export const possibleTypes: Record<string, string[]>;

/**
 * For Apollo Client: objects without an id, such as `Tally`, are stored in their parent and merged. So an event that selects
 * some of their fields keeps the others. A list replaces the one before it.
 */
export const typePolicies: Record<
  string,
  { keyFields?: false; merge?: boolean; fields?: Record<string, { merge: false }> }
>;

/** The option `scalars` of GraphQL Code Generator. */
export const scalars: Record<string, string>;
