import type { Database } from "../../platform/database/database.js";

const KEPT_DAYS = 30;
const KEPT_FINISHED = 1_000;
/** Several times what a large conference causes. It limits the table if a receiver is too slow to ever catch up. */
const KEPT_PENDING = 10_000;

/** Deletes the old deliveries of all webhooks. Skips locked rows, so that it cannot deadlock with the deletion of a webhook. */
export async function pruneDeliveries(database: Database): Promise<void> {
  await database.transaction((tx) =>
    tx.query(
      `DELETE FROM webhook_delivery WHERE id IN (
         SELECT d.id FROM webhook_delivery d JOIN webhook w ON w.id = d.webhook_id
         WHERE d.number <= w.last_delivery - $1
            OR d.state <> 'PENDING' AND (d.number <= w.last_delivery - $2 OR d.last_attempt_at < now() - make_interval(days => $3))
         FOR UPDATE OF d SKIP LOCKED)`,
      [KEPT_PENDING, KEPT_FINISHED, KEPT_DAYS],
    ),
  );
}
