import { expect, it } from "@jest/globals";
import { readNode } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { openBallot, openRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { castSecretVote, optionsOf } from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";

const server = useServer();

// Of those that leave, the first has not voted and the second has.
it.each([
  [{ tallyVisibility: "LIVE" }, { staff: [0, 1], delegate: [0, 1] }],
  [{ tallyVisibility: "TURNOUT" }, { staff: [0, 1], delegate: [0, 1] }],
  [{ tallyVisibility: "HIDDEN" }, { staff: [0, 1], delegate: [1, 1] }],
  [{ mode: "SECRET" }, { staff: [1, 2], delegate: [1, 2] }],
])(
  "with %j, a check-out tells whether the delegation has voted only to those who may see it",
  async (terms, counts) => {
    const roundTable = await openRoundTable(await buildConference(server, { africanDelegations: 12 }));
    const [viewer, early, silent, voter] = [...roundTable.heads.values()] as [Client, Client, Client, Client];
    const move = (who: Client, mutation: string) =>
      expectSuccess(who.mutate(mutation, { roundTableId: roundTable.id }));
    const countFor = async (client: Client): Promise<number> =>
      (await readNode(client, roundTable.id, "RoundTable", "openBallots { departedCount }")).openBallots[0]
        .departedCount;
    await move(early, "checkOut");
    const ballotId = await openBallot(roundTable, terms);
    if ("mode" in terms) await castSecretVote(voter, ballotId, (await optionsOf(voter, ballotId)).FOR);
    else await expectSuccess(voter.mutate("castVote", { ballotId, choice: "FOR" }));
    expect(await countFor(viewer)).toBe(0);

    const seen = { staff: [] as number[], delegate: [] as number[] };
    for (const who of [silent, voter]) {
      await move(who, "checkOut");
      seen.staff.push(await countFor(roundTable.chair));
      seen.delegate.push(await countFor(viewer));
    }
    expect(seen).toEqual(counts);
    for (const who of [silent, voter]) await move(who, "checkIn");
    expect(await countFor(viewer)).toBe(0);
  },
);
