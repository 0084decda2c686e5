import type { ExecutionResult, SubscriptionForwarder } from "urql";
import type { Client } from "graphql-ws";
import { forwardOver } from "../../../sdk/urql.js";
import { leanText } from "./lean-document.js";

/** Minimum time between two updates that are caused by votes, in milliseconds. */
export const UPDATE_INTERVAL = 250;

/** Events that can arrive by the hundred within seconds: votes, check-ins and check-outs. */
interface Frequent {
  readonly __typename: string;
  readonly ballot?: { readonly id: string };
  /** Only in the events of a conference. */
  readonly roundTable?: { readonly id: string };
  readonly eligibleDelegation?: object | null;
  readonly seat?: object;
}

/**
 * Like `forwardOver`, but throttles votes, check-ins and check-outs to four updates per second. Turnout, tally and
 * quorum are totals, so only the last event of each ballot is delivered. The voters and seats of the dropped
 * events are added to the next delivered one. All other events are delivered at once, after the votes that came before them, so the
 * order is preserved.
 */
export function forwardThrottled(sockets: Client): SubscriptionForwarder {
  const forward = forwardOver(sockets);
  return (request, operation) => ({
    subscribe(results) {
      const throttle = new EventThrottle((result) => results.next(result));
      const running = forward({ ...request, query: leanText(operation.query) }, operation).subscribe({
        next: (result) => throttle.add(result),
        error: (error) => (throttle.flush(), results.error(error)),
        complete: () => (throttle.flush(), results.complete()),
      });
      return {
        unsubscribe: () => {
          throttle.flush();
          running.unsubscribe();
        },
      };
    },
  });
}

/** Delays frequent events and drops those that a later one replaces. */
export class EventThrottle {
  private readonly waiting = new Map<string, ExecutionResult>();
  private readonly voters: object[] = [];
  private readonly seats: object[] = [];
  private timer: ReturnType<typeof setTimeout> | undefined;
  private deliveredAt = -Infinity;

  constructor(
    private readonly deliver: (result: ExecutionResult) => void,
    private readonly now: () => number = () => performance.now(),
  ) {}

  add(result: ExecutionResult): void {
    const event = frequentIn(result);
    if (!event) {
      this.flush();
      this.deliver(result);
      return;
    }
    if (event.eligibleDelegation) this.voters.push(event.eligibleDelegation);
    if (event.seat) this.seats.push(event.seat);
    // Deleting first moves the ballot to the end of the map, so ballots are delivered in the order of their last votes.
    const key = event.ballot?.id ?? event.roundTable?.id ?? "presence";
    this.waiting.delete(key);
    this.waiting.set(key, result);
    const wait = this.deliveredAt + UPDATE_INTERVAL - this.now();
    if (wait <= 0) this.flush();
    else this.timer ??= setTimeout(() => this.flush(), wait);
  }

  flush(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    if (this.waiting.size === 0) return;
    this.deliveredAt = this.now();
    const results = [...this.waiting.values()];
    this.waiting.clear();
    for (const result of results) {
      const event = { ...frequentIn(result), voters: this.voters.splice(0), seats: this.seats.splice(0) };
      this.deliver({ ...result, data: { ...result.data, roundTableEvents: event } });
    }
  }
}

const FREQUENT = ["VoteCastEvent", "VoteChangedEvent", "DelegateCheckedInEvent", "DelegateCheckedOutEvent"];

function frequentIn(result: ExecutionResult): Frequent | null {
  const event = (result.data as { roundTableEvents?: Frequent } | null)?.roundTableEvents;
  return event && FREQUENT.includes(event.__typename) ? event : null;
}
