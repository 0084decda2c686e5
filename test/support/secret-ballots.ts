import { readdirSync } from "node:fs";
import type { Client } from "./client.js";
import { propose } from "./plenary.js";
import { openBallot, type OpenRoundTable } from "./open-round-table.js";
import type { TestServer } from "./server.js";

export type Choice = "FOR" | "AGAINST" | "ABSTAIN";

export const CAST_SECRET_VOTE = `mutation Cast($input: CastSecretVoteInput!) {
  castSecretVote(input: $input) {
    __typename
    ... on CastSecretVoteSuccess { receipt ballot { id turnout { voted eligible } tally { for } hasVoted } }
    ... on AlreadyVoted { castAt }
    ... on ModeMismatch { mode }
    ... on BallotSealFaulty { fault }
    ... on DomainError { code message }
  }
}`;

const BALLOT = `query Shown($id: ID!) {
  ballot(id: $id) {
    mode state options { id choice } box { state fault publicKey } hasVoted receipt myVote { choice }
    disclosure { minimumPapers minimumDissent repeatDifference notice } outlook
    turnout { voted eligible } tally { for against abstain } votes { choice } provenRoll eligibleDelegations { hasVoted vote { choice } }
    decision {
      outcome tally { for against abstain } threshold margin paperCount explanation
      proof { document isIntact evaluated silentCount } recount { isConsistent findings { check expected found } }
    }
  }
}`;

/** Returns everything that a ballot shows to a client's person. */
export async function readBallot(client: Client, id: string): Promise<any> {
  const { data, errors } = await client.send(BALLOT, { id });
  if (errors) throw new Error(JSON.stringify(errors));
  return data.ballot;
}

/** Returns the ids of the options by their choices. */
export async function optionsOf(client: Client, id: string): Promise<Record<Choice, string>> {
  const { data } = await client.send("query O($id: ID!) { ballot(id: $id) { options { id choice } } }", { id });
  const pairs = data.ballot.options.map((one: { id: string; choice: string }) => [one.choice, one.id]);
  return Object.fromEntries(pairs) as Record<Choice, string>;
}

export async function castSecretVote(client: Client, ballotId: string, optionId: string, key?: string): Promise<any> {
  const input = { ballotId, optionId, ...(key ? { idempotencyKey: key } : {}) };
  const { data, errors } = await client.send(CAST_SECRET_VOTE, { input });
  if (errors) throw new Error(JSON.stringify(errors));
  return data.castSecretVote;
}

/** Casts these votes at the same time, one per head of delegation. The remaining heads do not vote. */
export async function castSecretVotes(
  roundTable: OpenRoundTable,
  ballotId: string,
  choices: readonly Choice[],
): Promise<void> {
  const heads = [...roundTable.heads.values()];
  const options = await optionsOf(heads[0]!, ballotId);
  const results = await Promise.all(
    choices.map((choice, place) => castSecretVote(heads[place]!, ballotId, options[choice])),
  );
  for (const result of results)
    if (result.__typename !== "CastSecretVoteSuccess") throw new Error(JSON.stringify(result));
}

let textCount = 0;

/** Opens a secret ballot, or one of another mode, on a new text. */
export async function openSecretBallot(
  roundTable: OpenRoundTable,
  terms: object = {},
): Promise<{ ballotId: string; recommendationId: string }> {
  const recommendationId = await propose(roundTable, [...roundTable.heads.keys()][0]!, {
    title: "Another",
    text: `Text ${(textCount += 1)}.`,
  });
  return {
    recommendationId,
    ballotId: await openBallot({ ...roundTable, recommendationId }, { mode: "SECRET", ...terms }),
  };
}

/** Returns the ids of the ballots whose keys the server has. */
export function ballotsWithKeys(server: TestServer): string[] {
  return readdirSync(server.ballotKeyDir).flatMap((name) => name.split(".")[1] ?? []);
}
