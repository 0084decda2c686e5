import { signIn } from "rotunda-sdk/session";
import { LiveStore } from "rotunda-sdk/store";
import query from "./breakout.graphql?raw";

/** Signs in, and returns the live data of the person's regional round table, or else of the first one. */
export async function enter(url, accessCode) {
  const session = await signIn({ url, accessCode });
  const { roundTables } = await session.request("{ roundTables { id region { id } } }");
  const id = (roundTables.find(({ region }) => region) ?? roundTables[0])?.id;
  if (!id) throw new Error("This access code admits you to no round table.");
  const store = new LiveStore({ subscription: { subscribe: session.subscribe, query, variables: { id } } });
  return { session, id, store };
}

/** A live query has only what viewers share, so the own vote needs a query. */
export function ownVoteStore(session, id) {
  const ownVote = "query ($id: ID!) { data: ballot(id: $id) { hasVoted myVote { choice } } }";
  return new LiveStore({ load: () => session.request(ownVote, { id }) });
}
