import { setImmediate as nextTurn } from "node:timers/promises";
import type { Database } from "../../platform/database/database.js";
import { isTemporary } from "../../platform/database/errors.js";
import type { Hub } from "../hub.js";
import { changesAccess } from "../live-event.js";
import { admissionEnded } from "../subscriber.js";
import { type LIVE_QUERY_INTERVALS, READ_ATTEMPTS } from "./limits.js";
import type { MovingFollower } from "./moving-follower.js";
import type { Scope } from "./source.js";
import { TopicPositions } from "./topic-positions.js";

/** Hears the events of one scope for all its moving followers on this node, and places them with one statement. */
export class Placement {
  readonly followers = new Set<MovingFollower>();
  private readonly positions: TopicPositions;
  private readonly refreshTimer: NodeJS.Timeout;
  private isDue = false;
  private isBusy = false;
  private failures = 0;

  constructor(
    private readonly scope: Scope,
    hub: Hub,
    private readonly database: Database,
    private readonly intervals: typeof LIVE_QUERY_INTERVALS,
  ) {
    this.positions = new TopicPositions(hub, (event) => {
      if (!event || changesAccess(event) || scope.movesPeople(event)) this.wake();
    });
    this.refreshTimer = setInterval(this.wake, intervals.liveQueryRefresh).unref();
  }

  readonly wake = (): void => {
    this.isDue = true;
    if (!this.isBusy) void this.run();
  };

  close(): void {
    clearInterval(this.refreshTimer);
    this.positions.moveTo([]);
  }

  /** Never rejects. */
  private async run(): Promise<void> {
    this.isBusy = true;
    await nextTurn();
    while (this.isDue && this.followers.size > 0) {
      this.isDue = false;
      await this.place().catch((error: Error) => this.recover(error));
      await new Promise((resolve) => setTimeout(resolve, this.intervals.liveQueryPause).unref());
    }
    this.isBusy = false;
  }

  private async place(): Promise<void> {
    const followers = [...this.followers];
    const accountIds = [...new Set(followers.map(({ options }) => options.terms.accountId))];
    // The heads are read first, so a change that the places lack has an event after them.
    const { heads, places } = await this.database.read(async (tx) => ({
      heads: await this.scope.readTopics(tx),
      places: await this.scope.readPlaces(tx, accountIds),
    }));
    this.failures = 0;
    if (this.followers.size === 0) return;
    this.positions.moveTo(heads);
    await Promise.all(
      followers.map(async (follower) => {
        const objectId = places.get(follower.options.terms.accountId);
        if (objectId === undefined) follower.fail(admissionEnded());
        else await follower.moveTo(objectId);
      }),
    );
  }

  private recover(error: Error): void {
    this.failures += 1;
    if (isTemporary(error) && this.failures < READ_ATTEMPTS) this.isDue = true;
    else for (const follower of this.followers) follower.fail(error);
  }
}
