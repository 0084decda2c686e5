import type { EntityManager } from "typeorm";
import { isDueSql, isFreeSql, nextAttemptSql } from "../../platform/database/retries.js";
import { uuidv4 } from "../../platform/kernel/ids.js";
import { afterAttempt, type AttemptResult } from "./retry.rules.js";
import { Webhook, WebhookDelivery } from "./webhook.entity.js";

/** Longer than any attempt. If a server crashes during one, another server repeats it after this time. */
const LEASE_SECONDS = 45;
const IS_FREE = isFreeSql(LEASE_SECONDS);
const IS_DUE = isDueSql("created_at");

export interface Attempt {
  readonly url: string;
  readonly leaseId: string;
  readonly delivery: WebhookDelivery;
}

/** Returns the webhooks for which an attempt can start. */
export function webhooksWithDueDeliveries(tx: EntityManager): Promise<{ id: string }[]> {
  return tx.query(
    `SELECT id FROM webhook WHERE ${IS_FREE} AND id IN (SELECT webhook_id FROM webhook_delivery WHERE ${IS_DUE})`,
  );
}

/** Takes the lease of a webhook for the delivery that has been due longest. Returns null if none is due or an attempt is running. */
export async function startAttempt(tx: EntityManager, webhookId: string): Promise<Attempt | null> {
  const [webhook]: { url: string }[] = await tx.query(
    `SELECT url FROM webhook WHERE id = $1 AND ${IS_FREE} FOR NO KEY UPDATE SKIP LOCKED`,
    [webhookId],
  );
  if (!webhook) return null;
  const delivery = await tx
    .createQueryBuilder(WebhookDelivery, "delivery")
    .where(`webhook_id = :webhookId AND ${IS_DUE}`, { webhookId })
    .orderBy({ next_attempt_at: "ASC", number: "ASC" })
    .limit(1)
    .getOne();
  if (!delivery) return null;
  const leaseId = uuidv4();
  const leasedUntil = () => `clock_timestamp() + interval '${LEASE_SECONDS} seconds'`;
  await tx.update(Webhook, { id: webhookId }, { leaseId, leasedUntil });
  return { url: webhook.url, leaseId, delivery };
}

/**
 * Releases the lease and records the result. Without a result, the delivery stays due. Does nothing if the webhook was deleted,
 * or if another server has taken the lease.
 */
export async function finishAttempt(
  tx: EntityManager,
  { leaseId, delivery }: Attempt,
  result: AttemptResult | null,
): Promise<void> {
  const { affected } = await tx.update(
    Webhook,
    { id: delivery.webhookId, leaseId },
    { leaseId: null, leasedUntil: null },
  );
  if (affected === 0 || !result) return;
  const { state, pauseSeconds } = afterAttempt(delivery.attemptCount + 1, result);
  await tx.query(
    `UPDATE webhook_delivery SET state = $2, response_status = $3, failure = $4, attempt_count = attempt_count + 1,
       last_attempt_at = now(), next_attempt_at = ${nextAttemptSql("$5")}
     WHERE id = $1`,
    [delivery.id, state, result.status ?? null, result.failure ?? null, pauseSeconds],
  );
}
