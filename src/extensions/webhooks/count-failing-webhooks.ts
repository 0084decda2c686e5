import type { EntityManager } from "typeorm";
import { FAILURE_SHOWN_SECONDS } from "../../platform/kernel/retry-pauses.js";

/** Counts the webhooks whose last attempt has failed, and those with a delivery that is ten minutes overdue. */
export async function countFailingWebhooks(tx: EntityManager): Promise<number> {
  const [row]: { count: number }[] = await tx.query(
    `SELECT count(*)::int FROM webhook w
     WHERE w.id IN (SELECT webhook_id FROM webhook_delivery WHERE next_attempt_at < now() - interval '10 minutes')
       OR (SELECT response_status IS NULL OR response_status NOT BETWEEN 200 AND 299 FROM webhook_delivery
           WHERE webhook_id = w.id AND last_attempt_at > now() - make_interval(secs => $1)
           ORDER BY last_attempt_at DESC LIMIT 1)`,
    [FAILURE_SHOWN_SECONDS],
  );
  return row!.count;
}
