// Covers: event-log/
import { afterAll, afterEach, beforeAll, describe, expect, it } from "@jest/globals";
import { buildConference } from "../../support/conference.js";
import { eventually } from "../../support/eventually.js";
import { openBallot, openRoundTable } from "../../support/open-round-table.js";
import { withLock } from "../../support/round-table-lock.js";
import { waitForCompleteTrail } from "../../support/verified-trail.js";
import { createWebhook, Receiver } from "../../support/webhooks.js";
import { Installation } from "./installation.js";
import { type PrivatePostgres, startPrivatePostgres } from "./private-postgres.js";
import { liveCursorOf, RECOVERY_MS, subscribe, type Subscriber, Traffic } from "./traffic.js";

const BACKLOG = 100_000;

let postgres: PrivatePostgres;
let installation: Installation;
let traffic: Traffic | undefined;
let returning: Subscriber | undefined;
const receiver = new Receiver();
beforeAll(async () => {
  postgres = await startPrivatePostgres();
  installation = new Installation(postgres.url);
  await installation.makeClockMovable();
  await installation.startNode();
  await receiver.open();
});
afterEach(() => Promise.all([traffic?.stop(), returning?.stop()]));
afterAll(async () => {
  receiver.close();
  await installation?.close();
  await postgres?.close();
});

/** Lets the retention time of one day pass. People stay signed in. */
async function expireEvents(): Promise<void> {
  await installation.sql("UPDATE sign_in_session SET expires_at = now() + interval '2 days'");
  await installation.advanceClock(25 * 3_600);
}

const rangeOf = async (topicId: string): Promise<{ low: number; last: number }> =>
  (
    await installation.sql("SELECT low_seq::int AS low, last_seq::int AS last FROM live_topic WHERE topic_id = $1", [
      topicId,
    ])
  )[0];

describe("events past their retention", () => {
  it("are deleted in large numbers without a refused write, and a client that needs them reloads", async () => {
    const { conference, roundTable, subscriber } = (traffic = await Traffic.start(installation));
    const cursor = await liveCursorOf(roundTable.chair, roundTable.id);
    await traffic.waitForWrites();
    const { last } = await rangeOf(roundTable.id);
    await eventually(() => subscriber.numbers.includes(last));
    await waitForCompleteTrail(installation, conference.id);
    const backlog = await addBacklog(conference.id, roundTable.id);
    await expireEvents();

    await installation.startNode(); // a server deletes old events when it starts
    await eventually(async () => (await rangeOf(backlog)).low === BACKLOG, 60_000, "the end of the backlog");
    await eventually(async () => (await rangeOf(roundTable.id)).low >= last);
    expect(await installation.sql("SELECT FROM live_event WHERE topic_id = $1", [backlog])).toHaveLength(1);
    const { numbers, loads, problems } = (returning = subscribe(roundTable.chair, roundTable.id, cursor));
    await eventually(() => numbers.length >= 8, RECOVERY_MS, "new events");
    expect([loads, [...new Set(problems)]]).toEqual([["CURSOR_EXPIRED"], ["CURSOR_EXPIRED"]]);
    expect(numbers).toEqual(numbers.map((_, index) => numbers[0]! + index));
    await traffic.expectRecovery();
    expect(traffic.refusals).toEqual([]);
    await traffic.finish();
  });

  it("stay until each webhook has read them", async () => {
    const conference = await buildConference(installation);
    const input = { conferenceId: conference.id, url: receiver.url, eventTypes: ["BALLOT_OPENED"] };
    const webhook = await createWebhook(await conference.as("secretariat"), input);
    // While the webhook is locked, no server reads events for it, as if webhooks were switched off.
    await withLock(installation, "SELECT FROM webhook WHERE id = $1 FOR UPDATE", [webhook.id], async () => {
      const roundTable = await openRoundTable(conference);
      const ballotId = await openBallot(roundTable);
      for (const head of roundTable.heads.values()) await head.execute("CastVote", { ballotId, choice: "FOR" });
      await waitForCompleteTrail(installation, conference.id);
      await expireEvents();
      await installation.startNode();
      await eventually(async () => (await rangeOf(ballotId)).low > 1, 30_000, "the deletion of other events");
    });
    await webhook.delivered(1);
    await installation.expectCleanRecords(conference.id);
  });
});

/** Adds a topic with many events, like that of a ballot. The audit trail does not read such topics. Returns its id. */
async function addBacklog(conferenceId: string, roundTableId: string): Promise<string> {
  const [{ id }] = await installation.sql(
    `WITH topic AS (
       INSERT INTO live_topic (topic_id, scope_id, parent_id, last_seq, ended) VALUES (gen_random_uuid(), $1, $2, $3, true) RETURNING topic_id
     ), events AS (
       INSERT INTO live_event (scope_id, topic_id, seq, mark, prior, kind, body)
       SELECT $1, topic_id, n, 1, 1, 'VOTE_CAST', '{}' FROM topic, generate_series(1, $3::bigint) n
     ) SELECT topic_id AS id FROM topic`,
    [conferenceId, roundTableId, BACKLOG],
  );
  return id;
}
