import { beforeAll, describe, expect, it } from "@jest/globals";
import { readdirSync, readFileSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildConference } from "../support/conference.js";
import { eventually } from "../support/eventually.js";
import { openRoundTable, type OpenRoundTable } from "../support/open-round-table.js";
import {
  ballotsWithKeys,
  castSecretVote,
  castSecretVotes,
  openSecretBallot,
  optionsOf,
  readBallot,
} from "../support/secret-ballots.js";
import { useServer } from "../support/server.js";
import { columnsContaining } from "../support/sql.js";

const server = useServer();
let roundTable: OpenRoundTable;
beforeAll(async () => {
  roundTable = await openRoundTable(await buildConference(server));
});

const head = (place = 0) => [...roundTable.heads.values()][place]!;
const close = (ballotId: string) => roundTable.chair.mutate("closeBallot", { ballotId }, "ballot { id }");
const cancel = (ballotId: string) =>
  roundTable.chair.mutate("cancelBallot", { ballotId, reason: "Its box was changed." });
const boxOf = async (ballotId: string) => (await readBallot(head(), ballotId)).box;
const passSchedule = (ballotId: string) =>
  changeRow("UPDATE ballot SET closes_at = clock_timestamp() - interval '1 second' WHERE id = $1", [ballotId]);

/** Changes one row with all triggers off, which is impossible through the server. */
async function changeRow(statement: string, values: unknown[]): Promise<void> {
  await server.sql("SET session_replication_role = replica");
  try {
    expect(await server.sql(`${statement} RETURNING 1`, values)).toHaveLength(1);
  } finally {
    await server.sql("SET session_replication_role = origin");
  }
}

/** Returns the path of the key of an open ballot. */
function keyFile(ballotId: string): string {
  const directory = server.ballotKeyDir;
  return join(
    directory,
    readdirSync(directory).find((name) => name.endsWith(`.${ballotId}.key`))!,
  );
}

/** Returns a function that writes the current key of a ballot back. */
function copyKey(ballotId: string): () => void {
  const path = keyFile(ballotId);
  const key = readFileSync(path);
  return () => writeFileSync(path, key, { mode: 0o600 });
}

describe("a secret ballot whose votes were changed in the database", () => {
  it.each([
    [
      "a vote was removed",
      "DELETE FROM sealed_paper WHERE ballot_id = $1 AND sealed = (SELECT min(sealed) FROM sealed_paper WHERE ballot_id = $1)",
      "PAPERS_DIFFER",
    ],
    [
      "a vote was added",
      "INSERT INTO sealed_paper (ballot_id, sealed) VALUES ($1, decode(repeat('ab', 64), 'hex'))",
      "PAPERS_DIFFER",
    ],
    [
      "a delegation is no longer marked as having voted",
      "UPDATE ballot_eligibility SET has_voted = false, marked_by_id = NULL, mark_key = NULL WHERE ballot_id = $1 AND delegation_id = (SELECT delegation_id FROM ballot_eligibility WHERE ballot_id = $1 AND has_voted LIMIT 1)",
      "PAPERS_DIFFER",
    ],
    [
      "a vote was replaced",
      "UPDATE sealed_paper SET sealed = decode(repeat('ab', 64), 'hex') WHERE ballot_id = $1 AND sealed = (SELECT min(sealed) FROM sealed_paper WHERE ballot_id = $1)",
      "PAPER_DAMAGED",
    ],
  ])("is not counted, reports the fault and can only be cancelled if %s", async (_title, statement, fault) => {
    const { ballotId } = await openSecretBallot(roundTable);
    await castSecretVotes(roundTable, ballotId, ["FOR", "AGAINST", "FOR"]);
    await changeRow(statement, [ballotId]);
    expect(await close(ballotId)).toMatchObject({ code: "BALLOT_SEAL_FAULTY" });
    expect(await readBallot(head(), ballotId)).toMatchObject({ state: "OPEN", box: { state: "FAULTY", fault } });
    const options = await optionsOf(head(4), ballotId);
    expect(await castSecretVote(head(4), ballotId, options.FOR)).toMatchObject({ code: "BALLOT_SEAL_FAULTY", fault });
    expect(await cancel(ballotId)).toMatchObject({ __typename: "CancelBallotSuccess" });
    expect(await server.sql("SELECT FROM sealed_paper WHERE ballot_id = $1", [ballotId])).toEqual([]);
    expect(ballotsWithKeys(server)).not.toContain(ballotId);
  });

  it("is tried only once by the scheduler, which continues with other ballots", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    await castSecretVotes(roundTable, ballotId, ["FOR", "AGAINST", "FOR"]);
    const remove =
      "DELETE FROM sealed_paper WHERE ballot_id = $1 AND sealed = (SELECT min(sealed) FROM sealed_paper WHERE ballot_id = $1)";
    await changeRow(remove, [ballotId]);
    await passSchedule(ballotId);
    await eventually(async () => (await boxOf(ballotId)).fault === "PAPERS_DIFFER");
    // A later run of the scheduler closes each of these.
    for (let count = 0; count < 2; count += 1) {
      const other = (await openSecretBallot(roundTable)).ballotId;
      await passSchedule(other);
      await eventually(async () => (await readBallot(head(), other)).state === "CLOSED");
    }
    expect((await readBallot(head(), ballotId)).state).toBe("OPEN");
    expect(server.logged.filter((line) => line.includes(ballotId))).toHaveLength(1);
    expect(await cancel(ballotId)).toMatchObject({ __typename: "CancelBallotSuccess" });
  });

  it("is impossible while the triggers of the database are on", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    await castSecretVotes(roundTable, ballotId, ["FOR"]);
    for (const statement of [
      "DELETE FROM sealed_paper WHERE ballot_id = $1",
      "UPDATE sealed_paper SET sealed = sealed WHERE ballot_id = $1",
      "UPDATE ballot_eligibility SET has_voted = false, marked_by_id = NULL, mark_key = NULL WHERE ballot_id = $1 AND has_voted",
      "DELETE FROM ballot_seal WHERE ballot_id = $1",
    ])
      await expect(server.sql(statement, [ballotId])).rejects.toThrow();
    await close(ballotId);
    for (const statement of [
      "INSERT INTO sealed_paper (ballot_id, sealed) VALUES ($1, decode(repeat('ab', 64), 'hex'))",
      "UPDATE ballot_eligibility SET has_voted = true, marked_by_id = (SELECT id FROM participation LIMIT 1) WHERE ballot_id = $1 AND NOT has_voted",
    ])
      await expect(server.sql(statement, [ballotId])).rejects.toThrow();
  });

  it("publishes one event for each fault", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    await castSecretVotes(roundTable, ballotId, ["FOR"]);
    await changeRow("DELETE FROM sealed_paper WHERE ballot_id = $1", [ballotId]);
    await close(ballotId);
    await close(ballotId);
    const events = await server.sql(
      "SELECT body->>'fault' AS fault FROM live_event WHERE topic_id = $1 AND kind = 'SEAL_FAULT_FOUND'",
      [ballotId],
    );
    expect(events).toEqual([{ fault: "PAPERS_DIFFER" }]);
    await cancel(ballotId);
  });
});

describe("the key of a secret ballot", () => {
  it("can be restored if it is missing; until then the ballot accepts no votes, while other ballots do", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    const options = await optionsOf(head(), ballotId);
    await castSecretVote(head(), ballotId, options.FOR);
    const restore = copyKey(ballotId);
    rmSync(keyFile(ballotId));
    await eventually(async () => (await boxOf(ballotId)).fault === "KEY_MISSING");
    expect(await boxOf(ballotId)).toMatchObject({ state: "FAULTY" });
    expect(await castSecretVote(head(1), ballotId, options.FOR)).toMatchObject({ fault: "KEY_MISSING" });
    expect(await close(ballotId)).toMatchObject({ code: "BALLOT_SEAL_FAULTY" });
    const recorded = await openSecretBallot(roundTable, { mode: "RECORDED" });
    expect(await head(2).execute("CastVote", { ballotId: recorded.ballotId, choice: "FOR" })).toMatchObject({
      __typename: "CastVoteSuccess",
    });
    restore();
    const gone = "SELECT FROM live_event WHERE topic_id = $1 AND kind = 'SEAL_FAULT_GONE'";
    await eventually(async () => (await server.sql(gone, [ballotId])).length > 0);
    expect(await boxOf(ballotId)).toMatchObject({ state: "SEALED", fault: null });
    expect(await castSecretVote(head(1), ballotId, options.FOR)).toMatchObject({ __typename: "CastSecretVoteSuccess" });
    expect(await close(ballotId)).toMatchObject({ __typename: "CloseBallotSuccess" });
    expect((await readBallot(roundTable.chair, ballotId)).decision).toMatchObject({
      outcome: "ADOPTED",
      paperCount: 2,
    });
  });

  it("is deleted if a crash left it after the end or the failed opening of its ballot, unless another database created it", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    const open = (await openSecretBallot(roundTable)).ballotId;
    const failed = "019aa000-0000-7000-8000-000000000000";
    const fileOfFailed = keyFile(ballotId).replace(ballotId, failed);
    writeFileSync(fileOfFailed, readFileSync(keyFile(ballotId)));
    const minutesOld = (path: string, minutes: number): void => {
      const time = Date.now() / 1_000 - minutes * 60;
      utimesSync(path, time, time);
    };
    const foreign = "019aa000-0000-7000-8000-000000000001";
    const fileOfForeign = join(server.ballotKeyDir, `another-database.${foreign}.key`);
    writeFileSync(fileOfForeign, readFileSync(keyFile(ballotId)));
    minutesOld(fileOfFailed, 5); // An opening that started so recently may still succeed.
    for (const path of [keyFile(open), fileOfForeign]) minutesOld(path, 60);
    const restore = copyKey(ballotId);
    await close(ballotId);
    restore();
    await eventually(() => !ballotsWithKeys(server).includes(ballotId));
    expect(ballotsWithKeys(server)).toEqual(expect.arrayContaining([open, failed, foreign]));
    minutesOld(fileOfFailed, 11);
    await eventually(() => !ballotsWithKeys(server).includes(failed));
    expect(ballotsWithKeys(server)).toEqual(expect.arrayContaining([open, foreign]));
    rmSync(fileOfForeign);
    await cancel(open);
  });

  it("can be lost with its directory; the ballot can then still be cancelled, even after its scheduled end", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    await changeRow("UPDATE ballot_seal SET directory_id = gen_random_uuid() WHERE ballot_id = $1", [ballotId]);
    await passSchedule(ballotId);
    expect(await close(ballotId)).toMatchObject({ code: "BALLOT_SEAL_FAULTY" });
    expect(await cancel(ballotId)).toMatchObject({ __typename: "CancelBallotSuccess" });
  });
});

describe("a person who can write to the database while a secret ballot is open", () => {
  it("cannot have different sets of votes counted, whose differences would reveal each choice", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    await castSecretVotes(roundTable, ballotId, ["FOR", "AGAINST", "FOR", "AGAINST"]);
    // This second decision violates a constraint, so the close fails after the count.
    const recorded = (await openSecretBallot(roundTable, { mode: "RECORDED" })).ballotId;
    await close(recorded);
    const copy = `INSERT INTO decision SELECT (jsonb_populate_record(d, jsonb_build_object('ballot_id', $1::text))).*
      FROM decision d WHERE ballot_id = $2`;
    await changeRow(copy, [ballotId, recorded]);
    const query = "mutation C($id: ID!) { closeBallot(input: { ballotId: $id }) { __typename } }";
    expect((await roundTable.chair.send(query, { id: ballotId })).errors).toHaveLength(1);
    await changeRow("DELETE FROM decision WHERE ballot_id = $1", [ballotId]);
    // The votes were counted once, so no other set of votes can be counted.
    const options = await optionsOf(head(5), ballotId);
    expect(await castSecretVote(head(5), ballotId, options.FOR)).toMatchObject({ fault: "COUNT_BEGUN" });
    const [paper] = await server.sql("SELECT sealed FROM sealed_paper WHERE ballot_id = $1 LIMIT 1", [ballotId]);
    const [mark] = await server.sql(
      "SELECT delegation_id, marked_by_id FROM ballot_eligibility WHERE ballot_id = $1 AND has_voted LIMIT 1",
      [ballotId],
    );
    await changeRow("DELETE FROM sealed_paper WHERE ballot_id = $1 AND sealed = $2", [ballotId, paper.sealed]);
    await changeRow(
      "UPDATE ballot_eligibility SET has_voted = false, marked_by_id = NULL WHERE ballot_id = $1 AND delegation_id = $2",
      [ballotId, mark.delegation_id],
    );
    expect(await close(ballotId)).toMatchObject({ code: "BALLOT_SEAL_FAULTY" });
    expect((await boxOf(ballotId)).fault).toBe("PAPERS_DIFFER");
    await changeRow("INSERT INTO sealed_paper (ballot_id, sealed) VALUES ($1, $2)", [ballotId, paper.sealed]);
    await changeRow(
      "UPDATE ballot_eligibility SET has_voted = true, marked_by_id = $3 WHERE ballot_id = $1 AND delegation_id = $2",
      [ballotId, mark.delegation_id, mark.marked_by_id],
    );
    expect(await close(ballotId)).toMatchObject({ __typename: "CloseBallotSuccess" });
    expect((await readBallot(roundTable.chair, ballotId)).decision).toMatchObject({
      outcome: "NOT_ADOPTED",
      paperCount: 4,
    });
    expect(readdirSync(server.ballotKeyDir).filter((name) => name.includes(ballotId))).toEqual([]);
  });

  it("can neither exchange the options nor find out what they mean, because they are not in the database", async () => {
    const { ballotId } = await openSecretBallot(roundTable);
    const ids = Object.values(await optionsOf(head(), ballotId));
    expect(new Set(ids).size).toBe(3);
    expect(await columnsContaining(server, ids)).toEqual([]);
    await cancel(ballotId);
  });
});
