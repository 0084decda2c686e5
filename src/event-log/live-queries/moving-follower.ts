import type { Context } from "../../platform/graphql/context.js";
import { RequestError } from "../../platform/graphql/errors.js";
import type { LiveCounters } from "../counters.js";
import { SubscriptionEnd } from "../subscription-end.js";
import type { Sink } from "../subscription.types.js";
import { Follower } from "./follower.js";
import { Outlet } from "./outlet.js";
import { PersonalResult } from "./personal-result.js";
import type { LiveQuery } from "./shared-result.js";
import type { MovingQueryTerms, ObjectTerms } from "./source.js";

export interface MovingFollowerOptions {
  readonly terms: MovingQueryTerms;
  readonly context: Context;
  readonly sink: Sink;
  readonly counters: LiveCounters;
  /** Returns the query that others run at this object; for null, or if nobody does, its own. */
  readonly queryAt: (object: ObjectTerms | null) => LiveQuery;
  /** Adds a follower to the document of an object. Throws if it is refused. */
  readonly attach: (follower: Follower, object: ObjectTerms) => void;
  /** Asks for another call of `moveTo`. */
  readonly onDisplaced: () => void;
}

/** One subscription that goes from object to object with its person. It has a `Follower` for each stay. */
export class MovingFollower {
  readonly end = new SubscriptionEnd();
  /** Null: the person is nowhere. Undefined: not placed yet, or the admission has just ended. */
  private objectId: string | null | undefined;
  private follower: Follower | null = null;
  private readonly lastSent = { key: "" };
  private hasLeft = false;

  constructor(readonly options: MovingFollowerOptions) {}

  /** Never rejects. Calls must not overlap. */
  async moveTo(objectId: string | null): Promise<void> {
    if (this.hasLeft || objectId === this.objectId) return;
    this.leaveObject();
    try {
      if (objectId === null) return await this.stayNowhere();
      const object = await this.options.terms.termsAt(objectId);
      if (!object) this.options.onDisplaced();
      else if (!this.hasLeft) this.stayAt(object);
    } catch (error) {
      this.fail(error as Error);
    }
  }

  fail(error: Error): void {
    this.end.leave();
    this.end.fail(error);
  }

  /** For the end of the subscription. */
  leave(): void {
    this.hasLeft = true;
    this.leaveObject();
  }

  private leaveObject(): void {
    this.follower?.end.leave();
    this.follower = null;
    this.objectId = undefined;
  }

  /** Each stay has a new outlet, so that a move does not wait for the pause after the last result. */
  private stayAt(object: ObjectTerms): void {
    const { terms, context, sink, counters, queryAt, attach, onDisplaced } = this.options;
    const query = queryAt(object);
    const follower = new Follower({
      query,
      accountId: terms.accountId,
      context,
      outlet: new Outlet(sink, counters, true),
      receives: new PersonalResult(query, context, this.lastSent),
    });
    this.follower = follower;
    this.objectId = object.objectId;
    follower.end.next().catch((error: Error) => {
      if (this.follower !== follower) return;
      if (!(error instanceof RequestError) || error.extensions["code"] !== "REVOKED") return this.fail(error);
      this.leaveObject();
      onDisplaced();
    });
    attach(follower, object);
  }

  private async stayNowhere(): Promise<void> {
    const { context, sink, counters, queryAt } = this.options;
    const result = new PersonalResult(queryAt(null), context, this.lastSent);
    await result.setOwn(null);
    if (this.hasLeft) return;
    this.objectId = null;
    const outlet = new Outlet(sink, counters, false);
    const send = (): void => {
      if (this.objectId === null) result.send(null, outlet, send);
    };
    send();
  }
}
