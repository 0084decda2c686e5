import { beforeAll, describe, expect, it } from "@jest/globals";
import { compactVerify } from "jose";
import { buildConference, type TestConference } from "../support/conference.js";
import { openBallot, openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import { withRoundTableLocked } from "../support/round-table-lock.js";
import { ballotsWithKeys, castSecretVote, openSecretBallot, optionsOf, readBallot } from "../support/secret-ballots.js";
import { publicKeyOf, useServer } from "../support/server.js";

const server = useServer();
let conference: TestConference;
let roundTable: OpenRoundTable;

beforeAll(async () => {
  conference = await buildConference(server);
  roundTable = await openRoundTable(conference);
});

/** The list of eligible delegations of a secret ballot does not show who has voted. Only the proof shows it, after the end of the ballot. */
const HIDDEN = Array.from({ length: 6 }, () => ({ hasVoted: null, vote: null }));

const sql = (text: string, values: unknown[] = []): Promise<any[]> => server.sql(text, values);

describe("a secret ballot", () => {
  it("shows only the outcome of six votes, and deletes the votes and their key", async () => {
    const ballotId = await openBallot(roundTable, { mode: "SECRET" });
    expect(ballotsWithKeys(server)).toContain(ballotId);
    const heads = [...roundTable.heads.values()];
    const options = await optionsOf(heads[0]!, ballotId);
    expect(Object.keys(options).sort()).toEqual(["ABSTAIN", "AGAINST", "FOR"]);
    const results = [];
    for (const [place, head] of heads.entries())
      results.push(await castSecretVote(head, ballotId, place === 0 ? options["AGAINST"]! : options["FOR"]!));
    expect(results.map((one) => one.__typename)).toEqual(heads.map(() => "CastSecretVoteSuccess"));
    expect(await readBallot(roundTable.chair, ballotId)).toMatchObject({
      tally: null,
      votes: null,
      decision: null,
      provenRoll: null,
      eligibleDelegations: HIDDEN,
    });
    expect((await sql("SELECT sealed FROM sealed_paper WHERE ballot_id = $1", [ballotId])).length).toBe(heads.length);
    await roundTable.chair.execute("CloseBallot", { ballotId });
    await roundTable.chair.mutate("declareDecision", { ballotId });
    const after = await readBallot(heads[0]!, ballotId);
    expect(after).toMatchObject({ state: "DECLARED", tally: null, votes: null, myVote: null, hasVoted: true });
    for (const client of [roundTable.chair, heads[0]!])
      expect(await readBallot(client, ballotId)).toMatchObject({ eligibleDelegations: HIDDEN, votes: null });
    expect(after.box).toMatchObject({ state: "DESTROYED", fault: null });
    // A person who kept the request of a vote must not find out what its optionId meant.
    expect(after.options).toBeNull();
    expect(after.decision).toMatchObject({
      outcome: "ADOPTED",
      tally: null,
      threshold: null,
      margin: null,
      paperCount: heads.length,
      proof: { isIntact: true, evaluated: null },
    });
    expect(after.decision.explanation).toMatch(/do not allow the counts to be published/);
    expect(await sql("SELECT FROM sealed_paper WHERE ballot_id = $1", [ballotId])).toEqual([]);
    expect(ballotsWithKeys(server)).not.toContain(ballotId);
    expect(await sql("SELECT FROM vote WHERE ballot_id = $1", [ballotId])).toEqual([]);
  });

  it("returns a receipt that proves participation, and the same one for each retry", async () => {
    const ballotId = await openNextBallot();
    const [first, second] = [...roundTable.heads.values()];
    const options = await optionsOf(first!, ballotId);
    const given = await castSecretVote(first!, ballotId, options["FOR"]!, "key-1");
    expect(await castSecretVote(first!, ballotId, options["AGAINST"]!, "key-1")).toEqual(given);
    expect(await castSecretVote(first!, ballotId, options["FOR"]!, "key-2")).toMatchObject({
      code: "ALREADY_VOTED",
      castAt: null,
    });
    expect(await castSecretVote(first!, ballotId, options["FOR"]!)).toMatchObject({ code: "ALREADY_VOTED" });
    const { payload, protectedHeader } = await compactVerify(given.receipt, publicKeyOf(server));
    expect(protectedHeader).toEqual({ alg: "EdDSA", typ: "rotunda-receipt+jws" });
    expect(Object.keys(JSON.parse(Buffer.from(payload).toString()))).toEqual([
      "ballot",
      "delegation",
      "mode",
      "subjectHash",
    ]);
    expect((await readBallot(first!, ballotId)).receipt).toBe(given.receipt);
    expect(await readBallot(second!, ballotId)).toMatchObject({ receipt: null, hasVoted: false });
    expect((await readBallot(roundTable.chair, ballotId)).hasVoted).toBeNull();
    await roundTable.chair.execute("CloseBallot", { ballotId });
    expect((await castSecretVote(first!, ballotId, options["FOR"]!, "key-1")).receipt).toBe(given.receipt);
    expect(await castSecretVote(second!, ballotId, options["FOR"]!, "key-1")).toMatchObject({ code: "BALLOT_CLOSED" });
    const [{ tally }] = await sql("SELECT votes_for AS tally FROM decision WHERE ballot_id = $1", [ballotId]);
    expect(tally).toBeNull();
  });

  it("stores votes that arrive together in the order of their encrypted bytes, which does not reveal who cast them", async () => {
    const crowd = await openRoundTable(await buildConference(server, { africanDelegations: 12 }));
    const [first, ...others] = [...crowd.heads.values()];
    let together: Buffer[] = [];
    while (together.length < 6) {
      const { ballotId } = await openSecretBallot(crowd);
      const { FOR } = await optionsOf(first!, ballotId);
      const votes: Promise<unknown>[] = [];
      // The first vote waits for the round table. The others wait for the first one, so the server stores them in one
      // transaction.
      await withRoundTableLocked(server, crowd.id, async (mutationWaits) => {
        votes.push(castSecretVote(first!, ballotId, FOR));
        await mutationWaits();
        votes.push(...others.map((head) => castSecretVote(head, ballotId, FOR)));
      });
      await Promise.all(votes);
      const papers = await sql(
        `SELECT sealed, concat(xmin, ' ', (ctid::text::point)[0]) AS "transactionAndPage"
         FROM sealed_paper WHERE ballot_id = $1 ORDER BY ctid`,
        [ballotId],
      );
      const last = papers.at(-1).transactionAndPage;
      together = papers.filter((paper) => paper.transactionAndPage === last).map(({ sealed }) => sealed);
      await crowd.chair.mutate("cancelBallot", { ballotId, reason: "The next one follows." });
    }
    expect(together).toEqual(together.toSorted(Buffer.compare));
  });

  it("rejects votes for other modes, and ballots of other modes reject secret votes", async () => {
    const ballotId = await openNextBallot();
    const [head] = [...roundTable.heads.values()];
    const options = await optionsOf(head!, ballotId);
    for (const expectedMode of [null, "SECRET", "RECORDED"])
      expect(await head!.execute("CastVote", { ballotId, choice: "FOR", expectedMode })).toMatchObject({
        code: "MODE_MISMATCH",
      });
    expect(await castSecretVote(head!, ballotId, "019aa000-0000-7000-8000-000000000000")).toMatchObject({
      code: "INVALID_INPUT",
    });
    await roundTable.chair.mutate("cancelBallot", { ballotId, reason: "another way" });
    expect(ballotsWithKeys(server)).not.toContain(ballotId);
    const recorded = await openNextBallot("RECORDED");
    expect(await castSecretVote(head!, recorded, options["FOR"]!)).toMatchObject({
      code: "MODE_MISMATCH",
      mode: "RECORDED",
    });
    await roundTable.chair.mutate("cancelBallot", { ballotId: recorded, reason: "another way" });
  });
});

/** Opens a ballot on another text. */
async function openNextBallot(mode = "SECRET"): Promise<string> {
  return (await openSecretBallot(roundTable, { mode })).ballotId;
}
