import { gql } from "@apollo/client";
import { ApolloProvider, useMutation, useSubscription } from "@apollo/client/react";
import { createRoot } from "react-dom/client";
import { createApolloClient } from "rotunda-sdk/apollo-client";
import { signIn } from "rotunda-sdk/session";

const ROOM = gql(`subscription Room($conferenceId: ID!) {
  liveMyRoundTable(conferenceId: $conferenceId) {
    roundTable { id title openBallots { id question } }
    myVotes { ballotId choice }
  }
}`);
const VOTE = gql(`mutation Vote($ballotId: ID!) {
  castVote(input: { ballotId: $ballotId, choice: FOR }) { ... on DomainError { message } }
}`);

function Room({ conferenceId }) {
  const { data, error } = useSubscription(ROOM, { variables: { conferenceId } });
  const [vote, sent] = useMutation(VOTE);
  if (!data) return <p>{error?.message ?? "Connecting…"}</p>;
  const { roundTable, myVotes } = data.liveMyRoundTable;
  return (
    <main>
      <h1>{roundTable?.title ?? "No round table"}</h1>
      {roundTable?.openBallots.map(({ id, question }) => (
        <p key={id}>
          {question}{" "}
          {myVotes.find(({ ballotId }) => ballotId === id)?.choice ?? (
            <button onClick={() => vote({ variables: { ballotId: id } })}>Vote yes</button>
          )}
        </p>
      ))}
      <output>{sent.error?.message ?? sent.data?.castVote.message}</output>
    </main>
  );
}

export async function start(element, { url, accessCode, conferenceId }) {
  const client = createApolloClient(await signIn({ url, accessCode }));
  createRoot(element).render(
    <ApolloProvider client={client}>
      <Room conferenceId={conferenceId} />
    </ApolloProvider>,
  );
}
