import { ResumableSubscription } from "./resumable-subscription.js";
import type { FollowStateOptions, Live, ResumeOptions } from "./types.js";

export type * from "./types.js";

/**
 * Follows a subscription that accepts `after` until you stop it. Your app gets every event exactly once and in order, also
 * after lost connections, server restarts and token renewals. The first callback runs after `resume` has returned. `resume`
 * does not throw: errors are reported by `onState` and `ended`.
 */
export function resume<Data, Query = string>(options: ResumeOptions<Data, Query>): Live {
  return new ResumableSubscription<Data, Query>({ ...options, variables: { ...options.variables } });
}

/**
 * Like `resume`, for `conferenceEvents`. `load` returns `Conference.liveCursors`, and `after` and `cursor` are such lists. The
 * events of each round table come exactly once and in order. If another round table admits the person, `load` is called at its first event.
 */
export function resumeConference<Data, Query = string>(
  options: ResumeOptions<Data, Query, readonly string[]>,
): Live<readonly string[]> {
  return new ResumableSubscription({ ...options, variables: { ...options.variables } });
}

/**
 * Follows a subscription without `after` that starts with the current state, such as `liveRoundTable`. If `onEvent` is slow, it
 * skips older states but always gets the newest one. After a reconnection the same state may come again.
 */
export function followState<Data, Query = string>(options: FollowStateOptions<Data, Query>): Live {
  return new ResumableSubscription<Data, Query>({ ...options, variables: { ...options.variables } });
}
