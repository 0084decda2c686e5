import { ApolloClient, ApolloLink, gql, HttpLink, InMemoryCache } from "@apollo/client";
import { GraphQLWsLink } from "@apollo/client/link/subscriptions";
import { createClient } from "graphql-ws";
import { overApollo } from "rotunda-sdk/apollo";
import { createLiveClient } from "rotunda-sdk/graphql-ws";
import { type Live, type LiveEvent, resume } from "rotunda-sdk/live";
import type { Display, RoundTableEvents, RoundTableResult, Session } from "./app.js";

const ROUND_TABLE = gql`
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
  const apollo = new ApolloClient({
    cache: new InMemoryCache(),
    link: ApolloLink.split(
      ({ operationType }) => operationType === "subscription",
      new GraphQLWsLink(sockets),
      new HttpLink({ uri: session.url, fetch: session.fetch }),
    ),
  });
  return resume({
    subscribe: overApollo(apollo, sockets),
    query: EVENTS,
    variables: { id },
    load: async () => {
      const { data } = await apollo.query<RoundTableResult>({
        query: ROUND_TABLE,
        variables: { id },
        fetchPolicy: "network-only",
      });
      display.show(data?.roundTable ?? null);
      return data?.roundTable?.liveCursor ?? null;
    },
    onEvent: (event: LiveEvent<RoundTableEvents>) => display.add(event),
    onState: (state) => display.showState(state),
  });
}
