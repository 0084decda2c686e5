import { ApolloClient, ApolloLink, HttpLink, InMemoryCache } from "@apollo/client";
import { GraphQLWsLink } from "@apollo/client/link/subscriptions";
import { withPatches } from "./graphql-ws.js";
import { possibleTypes, typePolicies } from "./schema-types.js";
import type { Session } from "./session.js";

export { overApollo } from "./apollo.js";

/** Returns an Apollo Client that sends everything through the session, with the cache settings for this schema. */
export function createApolloClient(session: Session): ApolloClient {
  return new ApolloClient({ link: apolloLink(session), cache: new InMemoryCache({ possibleTypes, typePolicies }) });
}

/** The last link of a client that you create yourself. It needs no link for authentication or retries before it. */
export function apolloLink(session: Session): ApolloLink {
  return ApolloLink.split(
    ({ operationType }) => String(operationType) === "subscription",
    new GraphQLWsLink(withPatches(session.sockets)),
    new HttpLink({ uri: session.url, fetch: session.fetch }),
  );
}
