import { Ctx, Field } from "type-graphql";
import { declarationsIn, type EventDeclaration, type NoPayload, type Payload } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { RecommendationEvent } from "../recommendation/recommendation.events.js";
import { actorForEveryone, actorForNobody } from "../round-table/actor.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { BallotEvent } from "./ballot.events.js";
import { ballotById } from "./ballot.loaders.js";
import { Motion } from "./motion.types.js";

let ballotEvents: ReadonlyMap<string, EventDeclaration> = new Map();

/** Names the files with the events that `MotionEvent.ballotEvent` can return. Only the module knows them all. */
export function declareBallotEvents(files: readonly object[]): void {
  ballotEvents = declarationsIn(files);
}

/** The payload also has all keys of the event of the kind `ballotEventKind`. */
@eventInterface(
  "An event about a motion. The ballot on a motion causes these events instead of those that implement `BallotEvent`.",
)
export abstract class MotionEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { motionId: string; ballotId: string; ballotEventKind: Uppercase<string> } & More
> {
  @Field(() => Motion, { description: "The motion in its current state." })
  async motion(@Ctx() context: Context): Promise<Motion> {
    return new Motion(await this.load(context, ballotById, this.payload.ballotId));
  }

  @Field(() => BallotEvent, {
    description:
      "What happened in the ballot on the motion, as the event that another ballot would cause, with the same `seq` and `cursor`.",
  })
  ballotEvent(): object {
    const kind = this.payload.ballotEventKind;
    return new (ballotEvents.get(kind)!.Class)({ ...this.event, kind });
  }
}

@roundTableEvent("MOTION_OPENED", actorForEveryone, "The chair put a motion to the vote; delegations can vote now.")
export class MotionOpenedEvent extends MotionEvent<{ movedById?: string }> {}

@roundTableEvent(
  "MOTION_VOTE_RECORDED",
  actorForNobody,
  "A delegation cast or changed its vote on a motion. `ballotEvent` names the actor for those who may know.",
)
export class MotionVoteRecordedEvent extends MotionEvent {}

@roundTableEvent(
  "MOTION_TURNOUT_CHANGED",
  actorForNobody,
  "The published turnout of a secret ballot on a motion changed.",
  { isOmitted: true },
)
export class MotionTurnoutChangedEvent extends MotionEvent {}

@roundTableEvent(
  "MOTION_UPDATED",
  actorForNobody,
  "Another step in the ballot on a motion, such as a countdown, a call or an objection. `ballotEvent` says which, and names the actor for those who may know.",
  { freeText: ["reason"] },
)
export class MotionUpdatedEvent extends MotionEvent<{ reason?: string }> {}

@roundTableEvent("MOTION_CLOSED", actorForEveryone, "The ballot on a motion was closed and counted.", {
  isSigned: true,
})
export class MotionClosedEvent extends MotionEvent {}

@roundTableEvent("MOTION_CANCELLED", actorForEveryone, "The ballot on a motion was cancelled and not counted.", {
  freeText: ["reason"],
})
export class MotionCancelledEvent extends MotionEvent<{ reason: string }> {}

@roundTableEvent("MOTION_DECLARED", actorForEveryone, "The chair declared the result of a motion.", { isSigned: true })
export class MotionDeclaredEvent extends MotionEvent {}

@roundTableEvent("MOTION_ANNULLED", actorForEveryone, "Two people annulled the ballot on a motion.", {
  freeText: ["reason"],
  isSigned: true,
})
export class MotionAnnulledEvent extends MotionEvent<{ reason: string }> {}

/** It tells clients that know no motions about the new state. */
@roundTableEvent(
  "RECOMMENDATION_STATE_CHANGED",
  actorForEveryone,
  "The opening, the result or the annulment of a motion changed the state of a recommendation.",
)
export class RecommendationStateChangedEvent extends RecommendationEvent {}
