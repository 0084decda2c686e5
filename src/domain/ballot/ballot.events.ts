import { Ctx, Field, Int } from "type-graphql";
import type { NoPayload, Payload } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { actorForEveryone } from "../round-table/actor.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import type { Turnout } from "./ballot-counts.js";
import { Ballot } from "./ballot.entity.js";
import type { Outcome, VoteChoice, VoteSource } from "./ballot.enums.js";
import { ballotById } from "./ballot.loaders.js";
import { TallyObject, TurnoutObject } from "./ballot.types.js";
import { EligibleDelegation } from "./eligible-delegation.types.js";
import type { Tally } from "./majority.rules.js";
import { actorForViewersOfVotes, visibleTally, visibleVoter } from "./visible-votes.js";

@eventInterface("An event about a ballot.")
export abstract class BallotEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { ballotId: string } & More
> {
  @Field(() => Ballot, { description: "The ballot in its current state." })
  ballot(@Ctx() context: Context): Promise<Ballot> {
    return this.load(context, ballotById, this.payload.ballotId);
  }
}

@eventInterface(
  "An event that changed the state of a ballot or the time of its close, from the opening to the decision and its annulment.",
)
export abstract class BallotStateEvent<More extends Payload = NoPayload> extends BallotEvent<More> {}

@eventInterface("An event that changed how many delegations have voted or may vote in a ballot.")
export abstract class TurnoutEvent<More extends Payload = NoPayload> extends BallotEvent<{ turnout: Turnout } & More> {
  @Field(() => TurnoutObject, { description: "The turnout after this event." })
  turnout(): TurnoutObject {
    return this.payload.turnout;
  }
}

@eventInterface("A vote was cast or changed in a ballot that is not secret.")
export abstract class VoteEvent extends TurnoutEvent<{
  delegationId: string;
  choice: VoteChoice;
  source: VoteSource;
  tally: Tally;
}> {
  @Field(() => TallyObject, {
    nullable: true,
    description: "The tally after this event; null while the viewer may not see it.",
  })
  tally(@Ctx() context: Context): Promise<TallyObject | null> {
    return visibleTally(context, this.payload.ballotId, this.payload.tally);
  }

  @Field(() => EligibleDelegation, {
    nullable: true,
    description: "The delegation that voted, in its current state; null if the viewer may not know who voted.",
  })
  eligibleDelegation(@Ctx() context: Context): Promise<EligibleDelegation | null> {
    return visibleVoter(context, this.payload.ballotId, this.payload.delegationId);
  }
}

@roundTableEvent("BALLOT_OPENED", actorForEveryone, "A ballot was opened; delegations can vote now.")
export class BallotOpenedEvent extends BallotStateEvent<{ turnout: Turnout }> {}

@roundTableEvent("VOTE_CAST", actorForViewersOfVotes, "A delegation voted.")
export class VoteCastEvent extends VoteEvent {}

@roundTableEvent("VOTE_CHANGED", actorForViewersOfVotes, "A delegation changed its vote.")
export class VoteChangedEvent extends VoteEvent {}

@roundTableEvent("BALLOT_CLOSED", actorForEveryone, "A ballot was closed and counted, and its decision was recorded.", {
  isSigned: true,
})
export class BallotClosedEvent extends BallotStateEvent<{
  outcome: Outcome;
  turnout: Turnout;
  tally: Tally | null;
  papersHash?: string;
}> {}

@roundTableEvent("BALLOT_CANCELLED", actorForEveryone, "A ballot was cancelled and not counted.", {
  freeText: ["reason"],
})
export class BallotCancelledEvent extends BallotStateEvent<{ reason: string }> {
  @Field(() => String, { description: "The reason." })
  reason(): string {
    return this.payload.reason;
  }
}

@roundTableEvent("DECISION_DECLARED", actorForEveryone, "The chair declared the decision of a ballot.", {
  isSigned: true,
})
export class DecisionDeclaredEvent extends BallotStateEvent {}

@roundTableEvent(
  "BALLOT_LOCKING",
  actorForEveryone,
  "The chair announced the close of a ballot. The countdown is running.",
)
export class BallotLockingEvent extends BallotStateEvent<{ seconds: number; closesAt: string }> {
  @Field(() => Int, { description: "Length of the countdown in seconds." })
  seconds(): number {
    return this.payload.seconds;
  }

  @Field(() => Date, { description: "When the ballot closes, by the clock of the database." })
  closesAt(): Date {
    return new Date(this.payload.closesAt);
  }
}

@roundTableEvent(
  "COUNTDOWN_STOPPED",
  actorForEveryone,
  "The chair stopped the countdown to the close of a ballot, or its deadline was dropped. The ballot is OPEN.",
)
export class CountdownStoppedEvent extends BallotStateEvent<{ isAfterOutage?: true }> {
  @Field(() => Boolean, {
    description: "Whether the deadline was dropped, because it passed while no server could take votes.",
  })
  get isAfterOutage(): boolean {
    return this.payload.isAfterOutage === true;
  }
}

@roundTableEvent(
  "BALLOT_EXTENDED",
  actorForEveryone,
  "The chair scheduled the close of a ballot later, or scheduled one for a ballot that had none.",
)
export class BallotExtendedEvent extends BallotStateEvent<{ closesAt: string }> {
  @Field(() => Date, { description: "When the ballot closes, by the clock of the database." })
  closesAt(): Date {
    return new Date(this.payload.closesAt);
  }
}
