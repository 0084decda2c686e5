import { gql } from "@apollo/client";
import { createApolloClient, overApollo } from "rotunda-sdk/apollo-client";
import { resume } from "rotunda-sdk/live";
import { signIn } from "rotunda-sdk/session";

const BALLOT = "id state turnout { voted } tally { for against }";
const VIEWER = gql("{ viewer { participations { conference { roundTables { id kind } } } } }");
const STATE = gql(`query ($id: ID!) { roundTable(id: $id) { liveCursor
  ballots(first: 1, orderBy: OPENED_AT_DESC) { nodes { ${BALLOT} } }
  agendaItems { recommendations { comments(last: 10) { nodes { id body } } } } } }`);
const EVENTS = gql(`subscription ($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) {
  ... on BallotEvent { ballot { ${BALLOT} } } ... on CommentEvent { comment { id body } } } }`);
const CHECK_IN = gql("mutation ($id: ID!) { checkIn(input: { roundTableId: $id }) { __typename } }");
const VOTE = gql("mutation ($input: CastVoteInput!) { castVote(input: $input) { ... on DomainError { message } } }");

const url = import.meta.env.VITE_ROTUNDA_URL ?? "http://127.0.0.1:4000/graphql";
const session = await signIn({ url, accessCode: "demo-delegate-zm" });
const apollo = createApolloClient(session);
const { viewer } = (await apollo.query({ query: VIEWER })).data;
const { id } = viewer.participations[0].conference.roundTables.find(({ kind }) => kind !== "PLENARY");
const element = (name) => document.getElementById(name);
let ballotId = null;

function show({ ballot, comment }) {
  if (comment && !element(comment.id)) element("comments").appendChild(document.createElement("li")).id = comment.id;
  if (comment) element(comment.id).textContent = comment.body ?? "Withdrawn.";
  if (!ballot) return;
  ballotId = ballot.id;
  const tally = ballot.tally ? `${ballot.tally.for} for, ${ballot.tally.against} against` : "the tally is hidden";
  element("tally").textContent = `${ballot.state}: ${ballot.turnout.voted} voted, ${tally}`;
}

resume({
  subscribe: overApollo(apollo, session.sockets),
  query: EVENTS,
  variables: { id },
  load: async () => {
    const { roundTable } = (await apollo.query({ query: STATE, variables: { id }, fetchPolicy: "network-only" })).data;
    show({ ballot: roundTable.ballots.nodes[0] });
    const texts = roundTable.agendaItems.flatMap((item) => item.recommendations);
    for (const comment of texts.flatMap((text) => text.comments.nodes)) show({ comment });
    return roundTable.liveCursor;
  },
  onEvent: ({ data }) => show(data.roundTableEvents),
  onState: (state) => (element("state").textContent = state),
});
element("choices").onclick = async ({ target }) => {
  if (!ballotId || !target.matches("button")) return;
  const input = { ballotId, choice: target.textContent, idempotencyKey: crypto.randomUUID() };
  const checkIn = apollo.mutate({ mutation: CHECK_IN, variables: { id } });
  const vote = checkIn.then(() => apollo.mutate({ mutation: VOTE, variables: { input } }));
  element("result").textContent = await vote.then(({ data }) => data.castVote.message ?? "Voted.", String);
};
