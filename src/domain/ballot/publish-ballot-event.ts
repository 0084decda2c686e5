import { type EventClass, kindOf, type Payload } from "../../event-log/declared-event.js";
import type { EventOptions } from "../../event-log/journal.js";
import type { Transaction } from "../../event-log/transactions.js";
import type { Ballot } from "./ballot.entity.js";
import * as motions from "./motion.events.js";

/**
 * Publishes an event of a ballot to the subscribers of its round table and to those of the ballot. For the ballot on a
 * motion, it is stored under a kind of `MotionEvent`.
 */
export function publishBallotEvent<Own extends Payload, Given extends Own>(
  tx: Transaction,
  Class: EventClass<Own>,
  { id, roundTableId, motionId, movedById }: Ballot,
  payload: Given & { readonly [Key in Exclude<keyof Given, keyof Own>]: never },
  options: EventOptions = {},
): void {
  const topicIds = [roundTableId, id];
  if (motionId === null) return tx.publish<Own, Given>(Class, topicIds, payload, options);
  const ballotEventKind = kindOf(Class);
  const MotionClass = (MOTION_EVENTS[ballotEventKind] ?? motions.MotionUpdatedEvent) as EventClass<Payload>;
  const mover = ballotEventKind === "BALLOT_OPENED" && movedById !== null ? { movedById } : {};
  const extended: Payload = { ...payload, ...mover, motionId, ballotEventKind };
  tx.publish(MotionClass, topicIds, extended, options);
}

/** By the stored kind. The audit trail must treat both kinds of a pair alike: sign, omit, or hash their free text. */
const MOTION_EVENTS: Readonly<Record<string, object>> = {
  BALLOT_OPENED: motions.MotionOpenedEvent,
  VOTE_CAST: motions.MotionVoteRecordedEvent,
  VOTE_CHANGED: motions.MotionVoteRecordedEvent,
  TURNOUT_CHANGED: motions.MotionTurnoutChangedEvent,
  BALLOT_CLOSED: motions.MotionClosedEvent,
  BALLOT_CANCELLED: motions.MotionCancelledEvent,
  DECISION_DECLARED: motions.MotionDeclaredEvent,
  BALLOT_ANNULLED: motions.MotionAnnulledEvent,
};
