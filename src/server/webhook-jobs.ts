import { pruneDeliveries } from "../domain/webhooks/prune-deliveries.js";
import { WebhookSender } from "../domain/webhooks/webhook-sender.service.js";
import { repeat } from "../platform/kernel/repeat.js";
import type { Infrastructure } from "./infrastructure.js";

/** In milliseconds. */
export const WEBHOOK_INTERVALS = { pollWebhooks: 1_000, webhookTimeout: 15_000, pruneDeliveries: 600_000 };

/** Starts the background jobs of webhooks. There are none if webhooks are switched off. */
export function startWebhookJobs(
  { database, keys, webhookDestinations }: Infrastructure,
  intervals: typeof WEBHOOK_INTERVALS,
  onError: (message: string, error: unknown) => void,
): { stop(): Promise<void> }[] {
  if (!webhookDestinations) return [];
  const sender = new WebhookSender(database, keys, webhookDestinations, intervals.webhookTimeout, onError);
  return [
    sender,
    repeat(intervals.pollWebhooks, () => sender.poll(), onError),
    repeat(intervals.pruneDeliveries, () => pruneDeliveries(database, onError), onError),
  ];
}
