import { cacheExchange, Client, fetchExchange, gql, subscriptionExchange } from "@urql/core";
import { type Live, type LiveEvent, resume } from "rotunda-sdk/live";
import type { Session } from "rotunda-sdk/session";
import { forwardOver, overUrql } from "rotunda-sdk/urql";

const ROUND_TABLE = gql<{ roundTable: { liveCursor: string } | null }>(
  "query ($id: ID!) { roundTable(id: $id) { id title liveCursor } }",
);
const EVENTS = gql(`subscription ($id: ID!, $after: String) {
  roundTableEvents(roundTableId: $id, after: $after) { seq ... on CommentEvent { comment { id body } } }
}`);

export function follow(session: Session, id: string, show: (what: unknown) => void): Live {
  const subscriptions = subscriptionExchange({ forwardSubscription: forwardOver(session.sockets) });
  const exchanges = [cacheExchange, subscriptions, fetchExchange];
  const urql = new Client({ url: session.url, fetch: session.fetch, exchanges });
  return resume({
    subscribe: overUrql(urql, session.sockets),
    query: EVENTS,
    variables: { id },
    load: async () => {
      const { data, error } = await urql.query(ROUND_TABLE, { id }, { requestPolicy: "network-only" });
      if (error) throw error;
      show(data?.roundTable);
      return data?.roundTable?.liveCursor ?? null;
    },
    onEvent: ({ data }: LiveEvent<{ roundTableEvents: unknown }>) => show(data?.roundTableEvents),
    onState: (state) => show(state),
  });
}
