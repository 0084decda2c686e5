import type { EntityManager } from "typeorm";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { buildPayload, type SourceEvent } from "./build-payload.js";
import { CONFERENCE_CHANGES, ROUND_TABLE_CHANGES } from "./changes.js";
import { Webhook, WebhookDelivery } from "./webhook.entity.js";

/** How many events of each topic one transaction reads at most. */
const BATCH_SIZE = 2_000;

/** SQL for each webhook with each topic that it reads, and the `seq` up to which it has read it for all its types. */
const READ_TOPICS = `
  SELECT w.id, r.id AS topic_id, least(coalesce((w.positions ->> r.id::text)::bigint, 0),
    CASE WHEN w.change_types <> '{}' THEN coalesce((w.change_positions ->> r.id::text)::bigint, 0) END) AS seq
  FROM webhook w JOIN round_table r USING (conference_id)
  UNION ALL
  SELECT id, conference_id, coalesce((change_positions ->> conference_id::text)::bigint, 0) FROM webhook WHERE change_types <> '{}'`;

/** For `pruneEvents`: the last event of the topic `t` that all webhooks have read; NULL if no webhook reads this topic. */
export const READ_BY_WEBHOOKS = `(SELECT min(p.seq) FROM (${READ_TOPICS}) p WHERE p.topic_id = t.topic_id)`;

type Positions = Record<string, number>;

/** The events of some kinds in a topic, whose `seq` is greater than `after` and at most `until`. */
interface Range {
  readonly topic: string;
  readonly kinds: readonly string[];
  readonly after: number;
  readonly until: number;
}

/**
 * Creates the deliveries for the events that a webhook has not read yet, and stores its new positions. Both happen in one
 * transaction while the webhook is locked, so each event gets one delivery, also with several servers and after a crash.
 */
export async function queueDeliveries(tx: EntityManager, id: string): Promise<void> {
  const webhook = await tx.findOne(Webhook, {
    where: { id },
    lock: { mode: "for_no_key_update", onLocked: "skip_locked" },
  });
  if (!webhook) return;
  const { proceedings, changes } = unreadRanges(webhook, await newestPositions(tx, webhook.conferenceId));
  // The events of a topic stay in the order of their numbers, even if the clock was set back.
  const events: SourceEvent[] = await tx.query(
    `SELECT e.kind, e.at, e.seq::int, e.topic_id AS "topicId", e.body AS payload
     FROM jsonb_to_recordset($1) AS r(topic uuid, kinds text[], after bigint, until bigint) CROSS JOIN LATERAL (
       SELECT * FROM live_event WHERE topic_id = r.topic AND kind = ANY(r.kinds) AND seq > r.after AND seq <= r.until ORDER BY seq
     ) e ORDER BY max(e.at) OVER (PARTITION BY e.topic_id ORDER BY e.seq), e.seq`,
    [JSON.stringify([...proceedings, ...changes])],
  );
  let number = webhook.lastDelivery;
  for (const event of events) {
    number += 1;
    const payload = await buildPayload(tx, webhook.conferenceId, event);
    await tx.insert(WebhookDelivery, { id: uuidv7(), webhookId: id, number, eventType: event.kind, payload });
  }
  await tx.update(
    Webhook,
    { id },
    { positions: endsOf(proceedings), changePositions: endsOf(changes), lastDelivery: number },
  );
}

function unreadRanges(webhook: Webhook, newest: Positions): Record<"proceedings" | "changes", Range[]> {
  const { conferenceId, proceedingTypes, positions, changePositions } = webhook;
  const chosen = new Set<string>(webhook.changeTypes);
  const topics = Object.keys(newest);
  const rangeOf = (topic: string, kinds: readonly string[], read: Positions): Range => {
    const after = read[topic] ?? 0;
    return { topic, kinds, after, until: Math.min(newest[topic]!, after + BATCH_SIZE) };
  };
  const changesIn = (topic: string): string[] =>
    (topic === conferenceId ? CONFERENCE_CHANGES : ROUND_TABLE_CHANGES)
      .map(({ kind }) => kind)
      .filter((kind) => chosen.has(kind));
  return {
    proceedings: topics
      .filter((topic) => topic !== conferenceId)
      .map((topic) => rangeOf(topic, proceedingTypes, positions)),
    changes: chosen.size === 0 ? [] : topics.map((topic) => rangeOf(topic, changesIn(topic), changePositions)),
  };
}

function endsOf(ranges: readonly Range[]): Positions {
  return Object.fromEntries(ranges.map(({ topic, until }) => [topic, until]));
}

/** Returns the `seq` of the newest committed event of a conference and of each of its round tables. */
export async function newestPositions(tx: EntityManager, conferenceId: string): Promise<Positions> {
  const rows: { id: string; last_seq: string }[] = await tx.query(
    `SELECT topic_id AS id, last_seq FROM live_topic
     WHERE topic_id = ANY(ARRAY(SELECT id FROM round_table WHERE conference_id = $1) || $1::uuid)`,
    [conferenceId],
  );
  return Object.fromEntries(rows.map((row) => [row.id, Number(row.last_seq)]));
}

/** Returns the webhooks that have not read all events of their conference. */
export function webhooksWithNewEvents(tx: EntityManager): Promise<{ id: string }[]> {
  return tx.query(
    `SELECT DISTINCT p.id FROM (${READ_TOPICS}) p JOIN live_topic t USING (topic_id) WHERE t.last_seq > p.seq`,
  );
}
