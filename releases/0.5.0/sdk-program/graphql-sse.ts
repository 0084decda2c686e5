import { createClient } from "graphql-sse";

const EVENTS = `subscription ($id: ID!, $after: String) {
  roundTableEvents(roundTableId: $id, after: $after) { seq cursor }
}`;

/** Yields the events after a cursor. If the stream breaks, it throws: call it again with the last cursor. */
export function events(url: string, accessToken: string, id: string, after: string): AsyncIterable<unknown> {
  const client = createClient({ url, headers: { authorization: `Bearer ${accessToken}` }, retryAttempts: 0 });
  return client.iterate({ query: EVENTS, variables: { id, after } });
}
