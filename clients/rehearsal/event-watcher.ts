import type { Live } from "../sdk/live.js";
import type { Session } from "../sdk/session.js";
import type { Statistics } from "./statistics.js";
import { OPERATIONS } from "./operations.js";

interface RoundTableEvent {
  readonly __typename: string;
  readonly seq: number;
  readonly ballot?: { readonly id: string };
}

/** Follows the events of a round table as its facilitator: counts them, checks that none is missing, and reports closed ballots. */
export class EventWatcher {
  private readonly live: Live;
  private readonly closed = new Set<string>();
  private readonly waiting = new Map<string, () => void>();
  private last: RoundTableEvent | null = null;

  constructor(
    session: Session,
    { id: roundTableId, liveCursor }: { readonly id: string; readonly liveCursor: string },
    private readonly statistics: Statistics,
  ) {
    this.live = session.resume<{ roundTableEvents: RoundTableEvent }>({
      query: OPERATIONS["RoomEvents"]!,
      variables: { roundTableId },
      after: liveCursor,
      // It is called only if events are lost. That ends the subscription, and is reported below.
      load: () => Promise.resolve(null),
      onEvent: ({ data, errors }) => {
        if (data) this.handleEvent(data.roundTableEvents);
        else statistics.addError(`RoomEvents: ${errors[0]?.message ?? "an empty message"}`);
      },
    });
    void this.live.ended.then(({ problem }) => problem && statistics.addError(`RoomEvents: ${problem.message}`));
  }

  /** Waits until the ballot has closed. Returns false if it has not closed after `milliseconds`. */
  async waitForClose(ballotId: string, milliseconds: number): Promise<boolean> {
    if (this.closed.has(ballotId)) return true;
    return new Promise((resolve) => {
      const timer = setTimeout(() => resolve(false), milliseconds);
      this.waiting.set(ballotId, () => {
        clearTimeout(timer);
        resolve(true);
      });
    });
  }

  end(): void {
    this.live.stop();
  }

  private handleEvent(event: RoundTableEvent): void {
    if (this.last && event.seq !== this.last.seq + 1)
      this.statistics.addError(`RoomEvents: event ${this.last.seq} was followed by event ${event.seq}`);
    this.last = event;
    this.statistics.events += 1;
    if (event.__typename !== "BallotClosedEvent" || !event.ballot) return;
    this.closed.add(event.ballot.id);
    this.waiting.get(event.ballot.id)?.();
    this.waiting.delete(event.ballot.id);
  }
}
