import { type EventClass, kindOf, type Payload } from "../../event-log/declared-event.js";
import type { EventOptions } from "../../event-log/journal.js";
import type { Transaction } from "../../event-log/transactions.js";
import type { Ballot } from "./ballot.entity.js";
import * as events from "./ballot.events.js";
import * as motions from "./motions/motion.events.js";
import { BallotAnnulledEvent } from "./procedure/procedure.events.js";
import { TurnoutChangedEvent } from "./secret/secret.events.js";

/**
 * Publishes an event of a ballot to the subscribers of its round table and to those of the ballot. For the ballot on a
 * motion, it is stored under a kind of `MotionEvent`, so that nobody takes it for a step in the decision on the text.
 */
export function publishBallotEvent<Own extends Payload, Given extends Own>(
  tx: Transaction,
  Class: EventClass<Own>,
  { id, roundTableId, motionId }: Ballot,
  payload: Given & { readonly [Key in Exclude<keyof Given, keyof Own>]: never },
  options: EventOptions = {},
): void {
  const topicIds = [roundTableId, id];
  if (motionId === null) return tx.publish<Own, Given>(Class, topicIds, payload, options);
  const ballotEventKind = kindOf(Class);
  const kind = MOTION_KINDS.get(ballotEventKind) ?? kindOf(motions.MotionUpdatedEvent);
  tx.append(
    topicIds.map((topicId) => ({ ...options, topicId, kind, payload: { ...payload, motionId, ballotEventKind } })),
  );
}

/** The audit trail must treat both kinds of a pair alike: sign after them, omit them, hash their free text. */
const MOTION_KINDS = new Map([
  [kindOf(events.BallotOpenedEvent), kindOf(motions.MotionOpenedEvent)],
  [kindOf(events.VoteCastEvent), kindOf(motions.MotionVoteRecordedEvent)],
  [kindOf(events.VoteChangedEvent), kindOf(motions.MotionVoteRecordedEvent)],
  [kindOf(TurnoutChangedEvent), kindOf(motions.MotionTurnoutChangedEvent)],
  [kindOf(events.BallotClosedEvent), kindOf(motions.MotionClosedEvent)],
  [kindOf(events.BallotCancelledEvent), kindOf(motions.MotionCancelledEvent)],
  [kindOf(events.DecisionDeclaredEvent), kindOf(motions.MotionDeclaredEvent)],
  [kindOf(BallotAnnulledEvent), kindOf(motions.MotionAnnulledEvent)],
]);
