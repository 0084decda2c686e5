import { type AnyVariables, createRequest, type GraphQLRequest, type TypedDocumentNode } from "urql";

/** Above the keys of urql, which are 32-bit hashes. */
let lastKey = 2 ** 33;

/** Returns a request with a new key. With the usual one, urql could answer it from the cache or with one that is still running. */
export function freshRequest<Data, Variables extends AnyVariables>(
  query: TypedDocumentNode<Data, Variables>,
  variables: Variables,
): GraphQLRequest<Data, Variables> {
  return { ...createRequest(query, variables), key: (lastKey += 1) };
}
