import { signIn } from "rotunda-sdk/session";
import { LiveStore } from "rotunda-sdk/store";
import query from "./breakout.graphql?raw";
import hasVoted from "./has-voted.graphql?raw";
import start from "./start.graphql?raw";

export async function enter(url, accessCode) {
  const session = await signIn({ url, accessCode });
  const { viewer, roundTables } = await session.request(start);
  const [person] = viewer.participations;
  if (!person) throw new Error("This access code admits you to no conference.");
  const variables = { conferenceId: person.conference.id };
  const store = new LiveStore({ subscription: { subscribe: session.subscribe, query, variables } });
  return { session, person, roundTables, store };
}

/** `myVotes` has all other votes. With `initial`, a store sends no query. */
export const secretVoteStore = (session, { id, mode }) =>
  new LiveStore({ load: () => session.request(hasVoted, { id }), initial: mode === "SECRET" ? undefined : {} });
