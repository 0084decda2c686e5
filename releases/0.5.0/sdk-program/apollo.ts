import { gql, type TypedDocumentNode } from "@apollo/client";
import { createApolloClient, overApollo } from "rotunda-sdk/apollo-client";
import { type Live, type LiveEvent, resume } from "rotunda-sdk/live";
import type { Session } from "rotunda-sdk/session";

const ROUND_TABLE: TypedDocumentNode<{ roundTable: { liveCursor: string } | null }> = gql(
  "query ($id: ID!) { roundTable(id: $id) { id title liveCursor } }",
);
const EVENTS = gql(`subscription ($id: ID!, $after: String) {
  roundTableEvents(roundTableId: $id, after: $after) { seq ... on CommentEvent { comment { id body } } }
}`);

export function follow(session: Session, id: string, show: (what: unknown) => void): Live {
  const apollo = createApolloClient(session);
  return resume({
    subscribe: overApollo(apollo, session.sockets),
    query: EVENTS,
    variables: { id },
    load: async () => {
      const { data } = await apollo.query({ query: ROUND_TABLE, variables: { id }, fetchPolicy: "network-only" });
      show(data?.roundTable);
      return data?.roundTable?.liveCursor ?? null;
    },
    onEvent: ({ data }: LiveEvent<{ roundTableEvents: unknown }>) => show(data?.roundTableEvents),
    onState: (state) => show(state),
  });
}
