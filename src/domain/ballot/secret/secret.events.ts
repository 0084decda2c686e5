import { Field } from "type-graphql";
import { actorForNobody } from "../../round-table/actor.policy.js";
import { roundTableEvent } from "../../round-table/round-table-event.js";
import { SealFault } from "../ballot.enums.js";
import { BallotEvent, TurnoutEvent } from "../ballot.events.js";

@roundTableEvent(
  "TURNOUT_CHANGED",
  actorForNobody,
  "The published turnout of a secret ballot changed. It changes in steps and when all delegations have voted, so that it does not reveal when a single delegation voted.",
  { isOmitted: true },
)
export class TurnoutChangedEvent extends TurnoutEvent {}

@roundTableEvent(
  "SEAL_FAULT_FOUND",
  actorForNobody,
  "A secret ballot cannot accept sealed papers or could not be counted. It is still open.",
)
export class SealFaultFoundEvent extends BallotEvent<{ fault: SealFault }> {
  @Field(() => SealFault, { description: "The fault." })
  fault(): SealFault {
    return this.payload.fault;
  }
}

@roundTableEvent(
  "SEAL_FAULT_GONE",
  actorForNobody,
  "The fault of a secret ballot was repaired; the ballot accepts sealed papers again.",
)
export class SealFaultGoneEvent extends BallotEvent {}
