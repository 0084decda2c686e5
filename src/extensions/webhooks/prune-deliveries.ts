import type { Database } from "../../platform/database/database.js";

const KEPT_DAYS = 30;
const KEPT_FINISHED = 1_000;
/** Several times what a large conference causes. It limits the table if a receiver is too slow to ever catch up. */
const KEPT_PENDING = 10_000;

/**
 * Deletes the old deliveries of all webhooks, and logs how many of them were still pending. Skips locked rows, so that it cannot
 * deadlock with the deletion of a webhook.
 */
export async function pruneDeliveries(
  database: Database,
  log: (message: string, error: unknown) => void,
): Promise<void> {
  const dropped: { id: string; count: number }[] = await database.transaction((tx) =>
    tx.query(
      `WITH deleted AS (DELETE FROM webhook_delivery WHERE id IN (
         SELECT d.id FROM webhook_delivery d JOIN webhook w ON w.id = d.webhook_id
         WHERE d.number <= w.last_delivery - $1
            OR d.state <> 'PENDING' AND (d.number <= w.last_delivery - $2 OR d.last_attempt_at < now() - make_interval(days => $3))
         FOR UPDATE OF d SKIP LOCKED) RETURNING webhook_id, state)
       SELECT webhook_id AS id, count(*)::int FROM deleted WHERE state = 'PENDING' GROUP BY webhook_id`,
      [KEPT_PENDING, KEPT_FINISHED, KEPT_DAYS],
    ),
  );
  for (const { id, count } of dropped)
    log(`the webhook ${id} is too far behind; deliveries that were dropped: ${count}`, undefined);
}
