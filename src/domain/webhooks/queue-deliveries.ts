import type { EntityManager } from "typeorm";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { buildPayload, type SourceEvent } from "./build-payload.js";
import { Webhook, WebhookDelivery } from "./webhook.entity.js";

/** How many events of each round table one transaction reads at most. */
const BATCH_SIZE = 2_000;

/** For `pruneEvents`: the last event of the topic `t` that all webhooks have read; NULL if no webhook reads this topic. */
export const READ_BY_WEBHOOKS = `(
  SELECT min(coalesce((w.positions ->> t.topic_id::text)::bigint, 0))
  FROM round_table o JOIN webhook w USING (conference_id) WHERE o.id = t.topic_id)`;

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
  const positions = await newestPositions(tx, webhook.conferenceId);
  for (const [topicId, seq] of Object.entries(positions))
    positions[topicId] = Math.min(seq, (webhook.positions[topicId] ?? 0) + BATCH_SIZE);
  // The events of a round table stay in the order of their numbers, even if the clock was set back.
  const events: SourceEvent[] = await tx.query(
    `SELECT e.kind, e.at, e.seq::int, e.topic_id AS "roundTableId", e.body ->> 'ballotId' AS "ballotId"
     FROM jsonb_each_text($2) p CROSS JOIN LATERAL (
       SELECT *, max(at) OVER (ORDER BY seq) AS sorted FROM live_event WHERE topic_id = p.key::uuid AND kind = ANY($3)
         AND seq > coalesce(($1::jsonb ->> p.key)::bigint, 0) AND seq <= p.value::bigint ORDER BY seq
     ) e ORDER BY e.sorted, e.seq`,
    [webhook.positions, positions, webhook.eventTypes],
  );
  let number = webhook.lastDelivery;
  for (const event of events) {
    number += 1;
    const payload = await buildPayload(tx, event);
    await tx.insert(WebhookDelivery, { id: uuidv7(), webhookId: id, number, eventType: event.kind, payload });
  }
  await tx.update(Webhook, { id }, { positions, lastDelivery: number });
}

/** Returns the `seq` of the newest committed event of each round table of a conference. */
export async function newestPositions(tx: EntityManager, conferenceId: string): Promise<Record<string, number>> {
  const rows: { id: string; last_seq: string }[] = await tx.query(
    "SELECT r.id, t.last_seq FROM round_table r JOIN live_topic t ON t.topic_id = r.id WHERE r.conference_id = $1",
    [conferenceId],
  );
  return Object.fromEntries(rows.map((row) => [row.id, Number(row.last_seq)]));
}

/** Returns the webhooks that have not read all events of their conference. */
export function webhooksWithNewEvents(tx: EntityManager): Promise<{ id: string }[]> {
  return tx.query(
    `SELECT DISTINCT w.id FROM webhook w JOIN round_table r USING (conference_id) JOIN live_topic t ON t.topic_id = r.id
     WHERE t.last_seq > coalesce((w.positions ->> r.id::text)::bigint, 0)`,
  );
}
