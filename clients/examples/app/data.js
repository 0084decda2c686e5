import { signIn } from "rotunda-sdk/session";
import { LiveStore } from "rotunda-sdk/store";
import query from "./breakout.graphql?raw";

export async function enter(url, accessCode) {
  const session = await signIn({ url, accessCode });
  const start = "{ viewer { displayName } roundTables { id title kind myAdmission { delegation { id name } } } }";
  const { viewer, roundTables } = await session.request(start);
  if (roundTables.length === 0) throw new Error("This access code admits you to no round table.");
  return { session, viewer, roundTables };
}

export const roundTableStore = (session, id) =>
  new LiveStore({ subscription: { subscribe: session.subscribe, query, variables: { id } } });

/** A live query has only what viewers share, so the own vote needs a query. */
export function ownVoteStore(session, id) {
  const ownVote = "query ($id: ID!) { data: ballot(id: $id) { hasVoted myVote { choice } } }";
  return new LiveStore({ load: () => session.request(ownVote, { id }) });
}
