import { Ctx, Field, Int, ObjectType } from "type-graphql";
import type { NoPayload, Payload } from "../../../event-log/declared-event.js";
import type { Context } from "../../../platform/graphql/context.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { actorForEveryone, actorForStaff } from "../../round-table/actor.policy.js";
import { viewerRoleIn } from "../../round-table/admission.policy.js";
import { roundTableEvent } from "../../round-table/round-table-event.js";
import { BallotEvent, BallotStateEvent, TurnoutEvent } from "../ballot.events.js";
import { maySeeProposals } from "../ballot.policy.js";
import { EligibleDelegation } from "../eligible-delegation.types.js";
import { actorForViewersOfVotes, eligibleDelegation } from "../visible-votes.js";
import { ReadIn } from "./procedure.entity.js";
import { readInById } from "./procedure.loaders.js";

@ObjectType()
abstract class DelegationInBallotEvent<More extends Payload = NoPayload> extends BallotEvent<
  { delegationId: string } & More
> {
  @Field(() => Delegation, { description: "The delegation." })
  delegation(@Ctx() context: Context): Promise<Delegation> {
    return this.load(context, delegationById, this.payload.delegationId);
  }
}

@ObjectType()
abstract class ReadInEvent extends DelegationInBallotEvent<{ readInId: string }> {
  @Field(() => ReadIn, {
    nullable: true,
    description: "The noted vote in its current state; null for viewers who do not conduct the ballot.",
  })
  async readIn(@Ctx() context: Context): Promise<ReadIn | null> {
    const may = maySeeProposals(await viewerRoleIn(context, this.event.topicId));
    return may ? this.load(context, readInById, this.payload.readInId) : null;
  }
}

@roundTableEvent("DELEGATION_CALLED", actorForEveryone, "A delegation was called in a roll-call vote. It votes now.")
export class DelegationCalledEvent extends DelegationInBallotEvent<{ number: number }> {
  @Field(() => Int, { description: "Number of the call within the ballot, from 1." })
  number(): number {
    return this.payload.number;
  }
}

@roundTableEvent(
  "DELEGATIONS_PASSED_OVER",
  actorForEveryone,
  "Delegations were passed over in a roll-call vote, because they are absent. If they check in, they are called after the first round.",
)
export class DelegationsPassedOverEvent extends BallotEvent<{ delegationIds: readonly string[] }> {
  @Field(() => [EligibleDelegation], { description: "These delegations in their current state." })
  async eligibleDelegations(@Ctx() context: Context): Promise<EligibleDelegation[]> {
    const ids = this.payload.delegationIds;
    const delegations = await Promise.all(ids.map((id) => eligibleDelegation(context, this.payload.ballotId, id)));
    return delegations.flatMap((one) => one ?? []);
  }
}

@roundTableEvent(
  "CONSENSUS_OBJECTED",
  actorForEveryone,
  "A delegation objected to a consensus. The ballot closes next.",
)
export class ConsensusObjectedEvent extends DelegationInBallotEvent {}

@roundTableEvent("ADMITTED_TO_BALLOT", actorForEveryone, "The chair admitted a delegation to an open ballot.")
export class AdmittedToBallotEvent extends TurnoutEvent<{ delegationId: string }> {
  @Field(() => Delegation, { description: "The delegation." })
  delegation(@Ctx() context: Context): Promise<Delegation> {
    return this.load(context, delegationById, this.payload.delegationId);
  }

  @Field(() => EligibleDelegation, {
    nullable: true,
    description: "The delegation as a voter of the ballot, in its current state.",
  })
  eligibleDelegation(@Ctx() context: Context): Promise<EligibleDelegation | null> {
    return eligibleDelegation(context, this.payload.ballotId, this.payload.delegationId);
  }
}

@roundTableEvent(
  "READ_IN_PROPOSED",
  actorForStaff,
  "A vote that a delegation gave orally was noted. It counts once a second person confirms it.",
)
export class ReadInProposedEvent extends ReadInEvent {}

@roundTableEvent("READ_IN_REJECTED", actorForStaff, "A noted oral vote was rejected. It does not count.")
export class ReadInRejectedEvent extends ReadInEvent {}

@roundTableEvent(
  "VOTE_INTENTION_RECORDED",
  actorForViewersOfVotes,
  "After the close of a ballot, a delegation stated how it had intended to vote, or the `reservations` to a consensus have changed.",
)
export class VoteIntentionRecordedEvent extends DelegationInBallotEvent {}

@roundTableEvent(
  "ANNULMENT_PROPOSED",
  actorForStaff,
  "A person proposed to annul a ballot. A second person must confirm it. People who conduct the ballot can read the reason in `ballot.annulment`.",
  { freeText: ["reason"] },
)
export class AnnulmentProposedEvent extends BallotEvent<{ reason: string }> {}

@roundTableEvent("ANNULMENT_WITHDRAWN", actorForStaff, "A proposal to annul a ballot was withdrawn.")
export class AnnulmentWithdrawnEvent extends BallotEvent {}

@roundTableEvent(
  "BALLOT_ANNULLED",
  actorForEveryone,
  "Two people annulled a ballot. The round table can vote on the same question again.",
  { freeText: ["reason"], isSigned: true },
)
export class BallotAnnulledEvent extends BallotStateEvent<{ reason: string }> {
  @Field(() => String, { description: "The reason." })
  reason(): string {
    return this.payload.reason;
  }
}
