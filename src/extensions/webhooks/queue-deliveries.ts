import type { EntityManager } from "typeorm";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { buildPayload, type SourceEvent } from "./build-payload.js";
import { CONFERENCE_CHANGES } from "./changes.js";
import { Webhook, WebhookDelivery } from "./webhook.entity.js";

/** How many events of each topic one transaction reads at most. */
const BATCH_SIZE = 2_000;

/** SQL for each webhook with each topic that it reads, and the `seq` up to which it has read it. */
const READ_TOPICS = `
  SELECT w.id, r.id AS topic_id, coalesce((w.positions ->> r.id::text)::bigint, 0) AS seq
  FROM webhook w JOIN round_table r USING (conference_id)
  UNION ALL
  SELECT id, conference_id, coalesce((positions ->> conference_id::text)::bigint, 0) FROM webhook`;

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
  const ranges = unreadRanges(webhook, await newestPositions(tx, webhook.conferenceId));
  // The events of a topic stay in the order of their numbers, even if the clock was set back.
  const events: SourceEvent[] = await tx.query(
    `SELECT e.kind, e.at, e.seq::int, e.topic_id AS "topicId", e.body AS payload
     FROM jsonb_to_recordset($1) AS r(topic uuid, kinds text[], after bigint, until bigint) CROSS JOIN LATERAL (
       SELECT * FROM live_event WHERE topic_id = r.topic AND kind = ANY(r.kinds) AND seq > r.after AND seq <= r.until ORDER BY seq
     ) e ORDER BY max(e.at) OVER (PARTITION BY e.topic_id ORDER BY e.seq), e.seq`,
    [JSON.stringify(ranges)],
  );
  let number = webhook.lastDelivery;
  for (const event of events) {
    number += 1;
    const payload = await buildPayload(tx, webhook.conferenceId, event);
    await tx.insert(WebhookDelivery, { id: uuidv7(), webhookId: id, number, eventType: event.kind, payload });
  }
  const positions = Object.fromEntries(ranges.map(({ topic, until }) => [topic, until]));
  await tx.update(Webhook, { id }, { positions, lastDelivery: number });
}

/** Some events are in the topics of both the conference and its round tables, so each type is read from only one of them. */
function unreadRanges({ conferenceId, eventTypes, positions }: Webhook, newest: Positions): Range[] {
  const isOfConference = (type: string): boolean => CONFERENCE_CHANGES.some(({ kind }) => kind === type);
  return Object.entries(newest).map(([topic, last]) => {
    const after = positions[topic] ?? 0;
    const kinds = eventTypes.filter((type) => isOfConference(type) === (topic === conferenceId));
    return { topic, kinds, after, until: Math.min(last, after + BATCH_SIZE) };
  });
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
