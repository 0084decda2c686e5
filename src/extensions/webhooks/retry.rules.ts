import { pauseAfter } from "../../platform/kernel/retry-pauses.js";
import { WebhookDeliveryState, type WebhookFailure } from "./webhook.enums.js";

/** Either the response of the receiver, or the reason why there was none. */
export interface AttemptResult {
  readonly status?: number;
  readonly retryAfterSeconds?: number;
  readonly failure?: WebhookFailure;
}

const HOUR = 3_600;
const GONE = 410;

/** Returns the state of a delivery after its attempt number `attempt` (from 1), and the pause before the next one, if any. */
export function afterAttempt(
  attempt: number,
  { status = 0, retryAfterSeconds = 0 }: AttemptResult,
): { readonly state: WebhookDeliveryState; readonly pauseSeconds: number | null } {
  if (status >= 200 && status < 300) return { state: WebhookDeliveryState.DELIVERED, pauseSeconds: null };
  const pause = pauseAfter(attempt);
  if (pause === null || status === GONE) return { state: WebhookDeliveryState.FAILED, pauseSeconds: null };
  return { state: WebhookDeliveryState.PENDING, pauseSeconds: Math.max(pause, Math.min(retryAfterSeconds, HOUR)) };
}
