import { beforeAll, expect, it } from "@jest/globals";
import { openBreakout, postIdea } from "../support/breakout.js";
import type { Client } from "../support/client.js";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { LOG_STATEMENTS } from "../support/log-statements.mjs";
import { followRoundTable, openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { expectSuccess } from "../support/presentation.js";
import { useServer } from "../support/server.js";

const server = useServer({ NODE_OPTIONS: LOG_STATEMENTS, DEMO: "off" });
let roundTable: OpenRoundTable, zambia: Client, other: Client, breakoutId: string;
beforeAll(async () => {
  roundTable = await openRoundTable(await buildConference(server, { africanDelegations: 5 }));
  [zambia, other] = [...roundTable.heads.values()] as [Client, Client];
  breakoutId = await openBreakout(roundTable.chair, roundTable.agendaItemId);
});

/** Returns the round trips of the newest transaction with this statement, from its start to its commit. */
async function roundTripsWith(name: string): Promise<number> {
  const transaction = () => {
    const all = server.logged.filter((line) => line.includes('"statement"')).map((line) => JSON.parse(line));
    const own = all.filter(({ connection }) => connection === all.findLast((one) => one.name === name)?.connection);
    const at = own.findLastIndex((one) => one.name === name);
    const start = own.findLastIndex(({ statement }, index) => index < at && statement === "START TRANSACTION");
    return own.slice(start, own.findIndex(({ statement }, index) => index > at && statement === "COMMIT") + 1);
  };
  await eventually(() => transaction().length > 0);
  return transaction().filter(({ isPipelined }) => !isPipelined).length;
}

it("stores an idea, a support and a comment in few round trips", async () => {
  const ideaId = await postIdea(zambia, breakoutId, "Train together", { idempotencyKey: "idea" });
  await expectSuccess(other.mutate("supportIdea", { ideaId, isSupported: true, idempotencyKey: "support" }));
  const comment = { recommendationId: roundTable.recommendationId, body: "Agreed.", idempotencyKey: "comment" };
  await expectSuccess(zambia.mutate("postComment", comment));
  expect({
    idea: await roundTripsWith("insert_ideas"),
    support: await roundTripsWith("write_idea_support"),
    comment: await roundTripsWith("insert_comment"),
  }).toEqual({ idea: 7, support: 7, comment: 7 });
});

it("measures the delay of a vote for the staff and for the others apart", async () => {
  const ballotId = await openBallot(roundTable);
  const count = async (audience: string): Promise<number> => {
    const metrics = await (await fetch(new URL("/metrics", server.url))).text();
    return Number(
      new RegExp(`^rotunda_live_delay_seconds_count{audience="${audience}"} (\\d+)`, "m").exec(metrics)![1],
    );
  };
  const counts = (): Promise<number[]> => Promise.all([count("staff"), count("others")]);
  // A subscription that starts late catches up on its own, which is not measured. So the second vote counts.
  const voteTwice = async (reader: Client, voters: Client[]): Promise<number[]> => {
    const watch = await followRoundTable(reader, roundTable.id, "seq");
    let before: number[] = [];
    for (const [index, voter] of voters.entries()) {
      before = await counts();
      await voter.execute("CastVote", { ballotId, choice: "FOR" });
      await watch.until(index + 1);
    }
    return (await counts()).map((after, index) => after - before[index]!);
  };
  const heads = [...roundTable.heads.values()];
  expect(await voteTwice(roundTable.chair, heads.slice(0, 2))).toEqual([1, 0]);
  expect(await voteTwice(zambia, heads.slice(2, 4))).toEqual([1, 1]);
});
