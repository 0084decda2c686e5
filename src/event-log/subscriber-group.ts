import { RequestError } from "../platform/graphql/errors.js";
import type { Hub } from "./hub.js";
import type { Subscriber } from "./subscriber.js";
import type {
  AdmissionWatch,
  CohortSelector,
  GroupGrant,
  Sink,
  SubscriptionControl,
  SubscriptionGrant,
} from "./subscription.types.js";

/**
 * One subscription to several topics: a subscriber for each, all of which write to the same sink. Each topic keeps its own order,
 * cursors, cohorts and permission checks. A topic that ends or is revoked only leaves the group, unless it is the last one.
 */
export class SubscriberGroup {
  /** By topic; null until the subscriber has joined the hub, which can end it at once. */
  private readonly members = new Map<string, Subscriber | null>();
  private readonly admissions: AdmissionWatch;
  private readonly memberSink: Sink;
  /** Undefined if the sink was closed from the start. */
  private readonly releaseSink: (() => void) | undefined;
  private ended = false;

  constructor(
    group: GroupGrant,
    private readonly hub: Hub,
    private readonly selector: CohortSelector,
    sink: Sink,
    private readonly control: SubscriptionControl,
  ) {
    this.memberSink = {
      isReady: () => sink.isReady(),
      write: (payloads) => sink.write(payloads),
      whenReady: (callback) => sink.whenReady(callback),
      whenClosed: () => () => undefined, // the group ends its members
    };
    this.admissions = group.watch((grant) => this.join(grant));
    this.releaseSink = sink.whenClosed(() => this.leave());
    for (const { topic } of group.grants) this.members.set(topic.topicId, null);
    for (const grant of group.grants) this.join(grant);
  }

  /** Leaves the hub without a message to the client. */
  leave(): void {
    this.ended = true;
    this.releaseSink?.();
    this.admissions.stop();
    for (const member of this.members.values()) member?.leave();
    this.members.clear();
  }

  private join(grant: SubscriptionGrant): void {
    const { topicId } = grant.topic;
    if (this.ended || this.members.get(topicId)) return;
    this.members.set(topicId, null);
    const control = { complete: () => this.remove(grant, null), fail: (error: Error) => this.remove(grant, error) };
    try {
      const member = this.hub.join(grant, this.selector, this.memberSink, control);
      if (this.members.has(topicId)) this.members.set(topicId, member);
    } catch (error) {
      this.remove(grant, error as Error);
    }
  }

  private remove({ topic: { topicId }, after }: SubscriptionGrant, error: Error | null): void {
    const isRevoked = error instanceof RequestError && error.extensions["code"] === "REVOKED";
    const mayReturn = !error || isRevoked;
    if (mayReturn) this.admissions.left(topicId, this.members.get(topicId)?.position ?? after);
    this.members.delete(topicId);
    if (this.members.size > 0 && mayReturn) return;
    this.leave();
    if (error) this.control.fail(error);
    else this.control.complete();
  }
}
