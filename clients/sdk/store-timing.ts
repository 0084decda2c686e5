import type { Problem } from "./error-handling.js";
import { jitter } from "./timers.js";

const BACKOFF = { from: 500, to: 10_000 };
/** A refused request is rarely accepted later, so its pauses are long. */
export const AFTER_REFUSAL = { from: 5_000, to: 60_000 };

/** Returns the random pause before the next attempt, in milliseconds. It grows with the number of failures. */
export function pauseAfter(failures: number, problem?: Problem): number {
  const isRefused = /^(LIMIT_EXCEEDED|TOO_LARGE|GRAPHQL_|BAD_)/.test(problem?.code ?? "");
  return (problem?.retryAfter ?? 0) + jitter(isRefused ? AFTER_REFUSAL : BACKOFF, failures);
}

/** Returns how long a request may take, in milliseconds. It grows when it was too short, because the line may be slow. */
export const timeLimitAfter = (timeouts: number): number => 10_000 * 2 ** Math.min(timeouts, 3);
