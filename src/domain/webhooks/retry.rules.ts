import { WebhookDeliveryState, type WebhookFailure } from "./webhook.enums.js";

/** Either the response of the receiver, or the reason why there was none. */
export interface AttemptResult {
  readonly status?: number;
  readonly retryAfterSeconds?: number;
  readonly failure?: WebhookFailure;
}

const HOUR = 3_600;
/** The first pauses are short, because most events matter only during the sitting. Together they last three days. */
const PAUSE_SECONDS = [5, 30, 120, 600, HOUR / 2, 2 * HOUR, 5 * HOUR, 10 * HOUR, 14 * HOUR, 20 * HOUR, 24 * HOUR];
const GONE = 410;

/** Returns the state of a delivery after its attempt number `attempt` (from 1), and the pause before the next one, if any. */
export function afterAttempt(
  attempt: number,
  { status = 0, retryAfterSeconds = 0 }: AttemptResult,
): { readonly state: WebhookDeliveryState; readonly pauseSeconds: number | null } {
  if (status >= 200 && status < 300) return { state: WebhookDeliveryState.DELIVERED, pauseSeconds: null };
  const pause = PAUSE_SECONDS[attempt - 1];
  if (pause === undefined || status === GONE) return { state: WebhookDeliveryState.FAILED, pauseSeconds: null };
  return { state: WebhookDeliveryState.PENDING, pauseSeconds: Math.max(pause, Math.min(retryAfterSeconds, HOUR)) };
}
