import { DeclaredEvent, eventKind, type NoPayload, type Payload } from "../../event-log/declared-event.js";
import type { LiveEvent } from "../../event-log/live-event.js";
import { RecommendationEvent } from "../recommendation/recommendation.events.js";
import { actorForEveryone } from "../round-table/actor.policy.js";
import { roundTableEvent } from "../round-table/round-table-event.js";

/**
 * The ballot on a motion stores its events under kinds of their own, so that webhooks and the audit trail never take them for a
 * decision on the text. Subscribers get them as those of any ballot. The payload also has all keys of the kind `ballotEventKind`.
 */
abstract class MotionEvent<More extends Payload = NoPayload> extends DeclaredEvent<
  { motionId: string; ballotId: string; ballotEventKind: Uppercase<string> } & More
> {}

/** Returns the kind under which subscribers get an event. */
export const shownKindOf = ({ kind, payload }: LiveEvent): string =>
  (payload["ballotEventKind"] as string | undefined) ?? kind;

/** `shownKindOf()` in SQL, for the event `e`. */
export const SHOWN_KIND = "coalesce(e.body->>'ballotEventKind', e.kind)";

@eventKind("MOTION_OPENED")
export class MotionOpenedEvent extends MotionEvent<{ movedById?: string }> {}

@eventKind("MOTION_VOTE_RECORDED")
export class MotionVoteRecordedEvent extends MotionEvent {}

@eventKind("MOTION_TURNOUT_CHANGED", { isOmitted: true })
export class MotionTurnoutChangedEvent extends MotionEvent {}

/** Any other step, such as a countdown, a call or an objection. */
@eventKind("MOTION_UPDATED", { freeText: ["reason"] })
export class MotionUpdatedEvent extends MotionEvent<{ reason?: string }> {}

@eventKind("MOTION_CLOSED", { isSigned: true })
export class MotionClosedEvent extends MotionEvent {}

@eventKind("MOTION_CANCELLED", { freeText: ["reason"] })
export class MotionCancelledEvent extends MotionEvent<{ reason: string }> {}

@eventKind("MOTION_DECLARED", { isSigned: true })
export class MotionDeclaredEvent extends MotionEvent {}

@eventKind("MOTION_ANNULLED", { freeText: ["reason"], isSigned: true })
export class MotionAnnulledEvent extends MotionEvent<{ reason: string }> {}

@roundTableEvent(
  "RECOMMENDATION_STATE_CHANGED",
  actorForEveryone,
  "The opening, the result or the annulment of a motion changed the state of a recommendation.",
)
export class RecommendationStateChangedEvent extends RecommendationEvent {}
