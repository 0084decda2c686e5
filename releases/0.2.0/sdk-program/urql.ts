import { cacheExchange, createClient as createUrqlClient, fetchExchange, gql, subscriptionExchange } from "@urql/core";
import { createClient } from "graphql-ws";
import { createLiveClient } from "rotunda-sdk/graphql-ws";
import { type Live, type LiveEvent, resume } from "rotunda-sdk/live";
import { forwardOver, overUrql } from "rotunda-sdk/urql";
import type { Display, RoundTableEvents, RoundTableResult, Session } from "./app.js";

const ROUND_TABLE = gql<RoundTableResult, { id: string }>`
  query RoundTable($id: ID!) {
    roundTable(id: $id) {
      id
      title
      presentCount
      liveCursor
    }
  }
`;
const EVENTS = gql`
  subscription RoundTableEvents($id: ID!, $after: String) {
    roundTableEvents(roundTableId: $id, after: $after) {
      seq
    }
  }
`;

export function followRoundTable(session: Session, display: Display, id: string): Live {
  const sockets = createLiveClient(createClient, { url: session.socketUrl, token: session.token });
  const urql = createUrqlClient({
    url: session.url,
    preferGetMethod: false,
    fetch: session.fetch,
    exchanges: [cacheExchange, fetchExchange, subscriptionExchange({ forwardSubscription: forwardOver(sockets) })],
  });
  return resume({
    subscribe: overUrql(urql, sockets),
    query: EVENTS,
    variables: { id },
    load: async () => {
      const { data, error } = await urql.query(ROUND_TABLE, { id }, { requestPolicy: "network-only" }).toPromise();
      if (!data) throw error ?? new Error("The round table could not be loaded.");
      display.show(data.roundTable);
      return data.roundTable?.liveCursor ?? null;
    },
    onEvent: (event: LiveEvent<RoundTableEvents>) => display.add(event),
    onState: (state) => display.showState(state),
  });
}
