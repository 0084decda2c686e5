// Covers: domain/ballot/
import { expect, it } from "@jest/globals";
import { buildConference } from "../support/conference.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { castSecretVotes } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";

const server = useServer();

/** The votes of a documented decision, as choices in any order. */
const choicesOf = (counts: Readonly<Record<"FOR" | "AGAINST" | "ABSTAIN", number>>) =>
  (["FOR", "AGAINST", "ABSTAIN"] as const).flatMap((one) => Array<typeof one>(counts[one]).fill(one));

async function decisionOf({ chair }: OpenRoundTable, ballotId: string): Promise<any> {
  await chair.mutate("closeBallot", { ballotId });
  await chair.mutate("declareDecision", { ballotId });
  const query = `query B($id: ID!) { ballot(id: $id) { decision {
    outcome tally { for against } threshold margin proof { isIntact } recount { isConsistent } } } }`;
  return (await chair.send(query, { id: ballotId })).data.ballot.decision;
}

it("decides like UNESCO in 2015: two thirds, 92 for, 50 against, 29 abstaining", async () => {
  const roundTable = await openRoundTable(await buildConference(server, { africanDelegations: 171 }));
  const ballotId = await openBallot(roundTable, { majority: "TWO_THIRDS" });
  const choices = choicesOf({ FOR: 92, AGAINST: 50, ABSTAIN: 29 });
  const votes = [...roundTable.heads.values()].map((head, index) =>
    head.execute("CastVote", { ballotId, choice: choices[index] }),
  );
  for (const { __typename } of await Promise.all(votes)) expect(__typename).toBe("CastVoteSuccess");
  expect(await decisionOf(roundTable, ballotId)).toMatchObject({
    outcome: "NOT_ADOPTED",
    threshold: 95,
    margin: -3,
    proof: { isIntact: true },
    recount: { isConsistent: true },
  });
});

it("decides like INTERPOL in 2017: secret, two thirds, 75 for, 24 against, 34 abstaining", async () => {
  const roundTable = await openRoundTable(await buildConference(server, { africanDelegations: 133 }));
  const ballotId = await openBallot(roundTable, { mode: "SECRET", majority: "TWO_THIRDS" });
  await castSecretVotes(roundTable, ballotId, choicesOf({ FOR: 75, AGAINST: 24, ABSTAIN: 34 }));
  expect(await decisionOf(roundTable, ballotId)).toMatchObject({
    outcome: "ADOPTED",
    tally: { for: 75, against: 24 },
    threshold: 66,
    margin: 9,
    proof: { isIntact: true },
    recount: { isConsistent: true },
  });
});
