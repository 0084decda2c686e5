// Covers: platform/auth/
import { readdirSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { buildConference } from "../../support/conference.js";
import { eventually } from "../../support/eventually.js";
import { openBallot, openRoundTable } from "../../support/open-round-table.js";
import { propose } from "../../support/plenary.js";
import { recountAfter } from "../../support/recount.js";
import { withLock } from "../../support/round-table-lock.js";
import { rulesWith } from "../../support/rules.js";
import { ballotsWithKeys, readBallot } from "../../support/secret-ballots.js";
import { useServer } from "../../support/server.js";
import { waitForCompleteTrail } from "../../support/verified-trail.js";
import { createWebhook, Receiver } from "../../support/webhooks.js";
import { Installation } from "./installation.js";
import { type PrivatePostgres, startPrivatePostgres } from "./private-postgres.js";
import { RECOVERY_MS, Traffic } from "./traffic.js";

const HOUR = 3_600;

let postgres: PrivatePostgres;
let installation: Installation;
let traffic: Traffic | undefined;
const receiver = new Receiver();
beforeAll(async () => {
  postgres = await startPrivatePostgres();
  installation = new Installation(postgres.url);
  await installation.makeClockMovable();
  await installation.startNode();
  await installation.startNode();
  await receiver.open();
});
afterEach(() => traffic?.stop());
afterAll(async () => {
  receiver.close();
  await installation?.close();
  await postgres?.close();
});

describe("the clock of one of two servers", () => {
  it("can jump forward and back without any effect on tokens, sockets and writes", async () => {
    const { conference, subscriber } = (traffic = await Traffic.start(installation));
    const [first, second] = installation.nodes;
    for (const seconds of [HOUR, -HOUR, 0]) {
      await second!.setClock(seconds);
      const token = await installation.client(undefined, second!.url).accessToken(conference.codes.get("secretariat")!);
      for (const { url } of [first!, second!]) {
        const client = installation.client(token, url);
        expect((await client.send("{ viewer { displayName } }")).errors).toBeUndefined();
      }
      // The server limits the messages of a socket by the time between them.
      const { pongs } = subscriber;
      await eventually(() => subscriber.pongs > pongs || subscriber.problems.length > 0, 30_000, "a pong");
      await traffic.expectRecovery();
    }
    expect([...traffic.refusals, ...subscriber.problems]).toEqual([]);
    await traffic.finish();
  });
});

describe("the clock of the database", () => {
  it("closes due ballots when it jumps forward, and keeps all their votes", async () => {
    const { roundTable } = (traffic = await Traffic.start(installation));
    const recommendationId = await propose(roundTable, "head-zm", { title: "Timed", text: "A text." });
    const ballotId = await openBallot({ ...roundTable, recommendationId });
    await roundTable.heads.get("head-zm")!.execute("CastVote", { ballotId, choice: "FOR" });
    await roundTable.chair.mutate("lockBallot", { ballotId, seconds: 600 });
    await installation.advanceClock(HOUR);
    const late = await roundTable.heads.get("head-ke")!.execute("CastVote", { ballotId, choice: "FOR" });
    expect(late.code).toBe("BALLOT_CLOSED");
    await traffic.expectRecovery();
    await eventually(async () => (await readBallot(roundTable.chair, ballotId)).decision !== null, RECOVERY_MS);
    expect((await readBallot(roundTable.chair, ballotId)).decision.tally).toEqual({ for: 1, against: 0, abstain: 0 });
    expect(await traffic.finish()).not.toContain("the clock was set back");
  });

  it("stops neither votes nor webhooks nor signatures when it jumps back, and the recount says what happened", async () => {
    const { conference, roundTable, ballotId } = (traffic = await Traffic.start(installation));
    const input = { conferenceId: conference.id, url: receiver.url, eventTypes: ["BALLOT_OPENED"] };
    const webhook = await createWebhook(await conference.as("secretariat"), input);
    const recommendationId = await propose(roundTable, "head-zm", { title: "Another", text: "A text." });
    receiver.status = 503;
    await openBallot({ ...roundTable, recommendationId });
    await webhook.log(([delivery]) => delivery?.attemptCount > 0);
    const heads = async (): Promise<number> =>
      (await installation.sql("SELECT FROM trail_head WHERE scope_id = $1", [conference.id])).length;
    const signed = await heads();

    receiver.status = 204;
    await installation.advanceClock(-HOUR);
    await traffic.expectRecovery();
    await webhook.delivered(1);
    await eventually(async () => (await heads()) > signed, RECOVERY_MS, "a signed head");
    const report = await traffic.finish();
    expect(report).toContain(`${ballotId} note: The audit trail shows that the clock was set back`);
    expect(report).toContain(`${ballotId} note: The clock may explain this in`);
    expect(report).toContain("Ballots whose times could not be confirmed");
    const changed = `UPDATE vote SET choice = 'ABSTAIN' WHERE ballot_id = '${ballotId}'
      AND delegation_id = (SELECT delegation_id FROM vote WHERE ballot_id = '${ballotId}' LIMIT 1)`;
    const { findings } = await recountAfter(installation, conference.id, [changed]);
    expect(findings.map(({ check }) => check)).toContain("TALLY");
  });

  it("does not change the order of rounds when it jumps back, nor excuse wrong times outside of the jump", async () => {
    const rules = rulesWith({ code: "ROUNDS", rounds: { maximum: 2, after: ["TIE"] } });
    const conference = await buildConference(installation, { africanDelegations: 2, rules });
    const roundTable = await openRoundTable(conference);
    const tie = async (table = roundTable): Promise<string> => {
      const ballotId = await openBallot(table);
      await table.heads.get("head-zm")!.execute("CastVote", { ballotId, choice: "FOR" });
      await table.heads.get("head-ke")!.execute("CastVote", { ballotId, choice: "AGAINST" });
      for (const mutation of ["closeBallot", "declareDecision"]) await table.chair.mutate(mutation, { ballotId });
      return ballotId;
    };
    await tie();
    await installation.advanceClock(-HOUR);
    await tie();
    await expect(openBallot(roundTable)).rejects.toThrow("INVALID_STATE");

    await installation.advanceClock(2 * HOUR);
    const recommendationId = await propose(roundTable, "head-zm", { title: "Later", text: "A text." });
    const later = await tie({ ...roundTable, recommendationId });
    await waitForCompleteTrail(installation, conference.id);
    const moved = `UPDATE ballot SET opened_at = closed_at WHERE id = '${later}'`;
    const { findings } = await recountAfter(installation, conference.id, [moved]);
    expect(findings).toMatchObject([{ ballotId: later, check: "TIMES" }]);
  });
});

describe("a key that looks old because the clock has jumped", () => {
  const server = useServer();

  it("is not deleted while its secret ballot is being opened", async () => {
    const roundTable = await openRoundTable(await buildConference(server));
    const folder = server.ballotKeyDir;
    const others = new Set(readdirSync(folder));
    const waiting =
      "SELECT FROM pg_locks JOIN pg_stat_activity USING (pid) WHERE NOT granted AND datname = current_database()";
    const recommendationId = await propose(roundTable, "head-zm", { title: "Secret", text: "A text." });
    const open = (): Promise<string> => openBallot({ ...roundTable, recommendationId }, { mode: "SECRET" });
    let opening!: Promise<string>;
    // The opening writes its key, and then waits to insert the seal.
    await withLock(server, "LOCK ballot_seal IN SHARE MODE", [], async (openingWaits) => {
      // On a busy machine, the opening may give up before the lock is released.
      opening = open().catch(open);
      await openingWaits();
      const name = readdirSync(folder).find((one) => !others.has(one))!;
      utimesSync(join(folder, name), 0, 0);
      await eventually(async () => !readdirSync(folder).includes(name) || (await server.sql(waiting)).length > 1);
    });
    const ballotId = await opening;
    expect(ballotsWithKeys(server)).toContain(ballotId);
    await roundTable.chair.mutate("closeBallot", { ballotId });
  });
});
