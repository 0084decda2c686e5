import { Field, Int } from "type-graphql";
import { domainError, DomainError } from "../../platform/graphql/domain-errors.js";
import { InterventionState } from "../speakers-list/speakers-list.enums.js";
import { AgendaItemState } from "./agenda-items/agenda-item.entity.js";
import { RoundTableState } from "./round-table.entity.js";

@domainError("The round table is not open.")
export class RoundTableNotOpen extends DomainError {
  override code = "ROUND_TABLE_NOT_OPEN";
  override message: string;
  @Field(() => RoundTableState, { description: "The current state." })
  state: RoundTableState;
  constructor(state: RoundTableState) {
    super();
    this.state = state;
    this.message = `The round table is ${state}. It must be OPEN for this.`;
  }
}

@domainError("The agenda item is not under discussion.")
export class AgendaItemNotUnderDiscussion extends DomainError {
  override code = "AGENDA_ITEM_NOT_UNDER_DISCUSSION";
  override message: string;
  @Field(() => AgendaItemState, { description: "The current state." })
  state: AgendaItemState;
  constructor(state: AgendaItemState) {
    super();
    this.state = state;
    const step = state === AgendaItemState.PENDING ? "take it up" : "reopen it";
    this.message = `The agenda item is ${state}. The facilitator must ${step} first.`;
  }
}

@domainError("Another delegation has the floor. Only one delegation can have it at a time.")
export class FloorTaken extends DomainError {
  override code = "FLOOR_TAKEN";
  override message: string;
  @Field(() => InterventionState, { description: "The state of the intervention that has the floor." })
  state: InterventionState;
  constructor(state: InterventionState) {
    super();
    this.state = state;
    this.message = `Another delegation has the floor (${state}). End or skip its intervention first.`;
  }
}

@domainError("The viewer must be checked in at this round table.")
export class NotPresent extends DomainError {
  override code = "NOT_PRESENT";
  override message = "Check in at this round table first.";
}

@domainError(
  "Too few delegations are present to take a decision, or to open the round table if the rules require a quorum for that.",
)
export class QuorumNotMet extends DomainError {
  override code = "QUORUM_NOT_MET";
  override message: string;
  @Field(() => Int, {
    description:
      "Number of delegations that are present. For a ballot, only those that may vote count, and `objects` has those whose credentials are pending.",
  })
  presentCount: number;
  @Field(() => Int, { description: "Number of delegations that must be present." })
  requiredCount: number;
  @Field(() => Int, { description: "Number of delegations from which the quorum is calculated." })
  baseCount: number;
  @Field(() => Boolean, {
    description:
      "Whether this is the quorum of a question's first round, which a further round keeps although the rules have changed. `objects` then has the ballot of the first round.",
  })
  isQuorumOfFirstRound: boolean;
  constructor(present: number, required: number, base: number, isQuorumOfFirstRound = false) {
    super();
    this.isQuorumOfFirstRound = isQuorumOfFirstRound;
    this.presentCount = present;
    this.requiredCount = required;
    this.baseCount = base;
    const advice = isQuorumOfFirstRound
      ? "A further round keeps the quorum of the first round. To vote under the present rules, annul the earlier rounds."
      : `${required - present} more must check in.`;
    this.message = `${present} of ${base} delegations are present, but ${required} are required. ${advice}`;
  }
}
