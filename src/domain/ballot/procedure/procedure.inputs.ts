import { Field, ID, InputType, Int } from "type-graphql";
import { VoteChoice } from "../ballot.enums.js";

@InputType({ description: "The input of objectToConsensus." })
export class ObjectToConsensusInput {
  @Field(() => ID, { description: "The ballot. Its mode must be CONSENSUS." })
  ballotId!: string;

  @Field(() => String, { nullable: true, description: "The reason, for the record; up to 2,000 characters." })
  reason?: string | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "For the facilitator, a vice-chair or the secretariat: the delegation that objected aloud. It must be eligible and present.",
  })
  onBehalfOfId?: string | null;
}

@InputType({ description: "The input of callNextDelegation." })
export class CallNextDelegationInput {
  @Field(() => ID, { description: "The ballot. Its mode must be ROLL_CALL." })
  ballotId!: string;

  @Field(() => Int, {
    description:
      "The number of the latest of `Ballot.calledDelegations` that the chair has seen; 0 before the first call. Another one gives StaleVersion, so two chairs who call at once skip nobody.",
  })
  lastCall!: number;

  @Field(() => ID, {
    nullable: true,
    description:
      "The delegation to call; by default the next one. The chair may call any eligible delegation in this way, also one that has voted and wants to change its vote, or one that is in the meeting room but not checked in. To vote, a delegate must check in first.",
  })
  delegationId?: string | null;
}

@InputType({ description: "The input of admitToBallot." })
export class AdmitToBallotInput {
  @Field(() => ID, { description: "The ballot. It must be OPEN or LOCKING." })
  ballotId!: string;

  @Field(() => ID, { description: "The delegation. It must have a seat at the round table." })
  delegationId!: string;
}

@InputType({ description: "The input of proposeReadIn." })
export class ProposeReadInInput {
  @Field(() => ID, { description: "The ballot. It must accept votes, in mode RECORDED or ROLL_CALL." })
  ballotId!: string;

  @Field(() => ID, { description: "The delegate who said the vote aloud. The delegate must be checked in." })
  delegateId!: string;

  @Field(() => VoteChoice, { description: "The choice that the delegate said." })
  choice!: VoteChoice;
}

@InputType({ description: "The input of confirmReadIn." })
export class ConfirmReadInInput {
  @Field(() => ID, { description: "The read-in vote." })
  readInId!: string;
}

@InputType({ description: "The input of rejectReadIn." })
export class RejectReadInInput {
  @Field(() => ID, { description: "The read-in vote." })
  readInId!: string;
}

@InputType({ description: "The input of recordVoteIntention." })
export class RecordVoteIntentionInput {
  @Field(() => ID, {
    description:
      "The ballot. It must be CLOSED or DECLARED, and its mode must be RECORDED or ROLL_CALL, or CONSENSUS for a reservation.",
  })
  ballotId!: string;

  @Field(() => VoteChoice, {
    description:
      "How the delegation intended to vote. With a reservation it is FOR, because the delegation has not objected.",
  })
  choice!: VoteChoice;

  @Field(() => Boolean, { nullable: true, description: "Whether `statement` is a reservation to a consensus." })
  isReservation?: boolean | null;

  @Field(() => String, { nullable: true, description: "A statement of the delegation; up to 2,000 characters." })
  statement?: string | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "For staff, and only for a reservation: the delegation that made it aloud. A `statement` of null takes back what staff have entered.",
  })
  onBehalfOfId?: string | null;
}

@InputType({ description: "The input of proposeAnnulment." })
export class ProposeAnnulmentInput {
  @Field(() => ID, { description: "The ballot. It must be CLOSED or DECLARED." })
  ballotId!: string;

  @Field(() => String, { description: "The reason, shown to the round table; up to 500 characters." })
  reason!: string;
}

@InputType({ description: "The input of confirmAnnulment." })
export class ConfirmAnnulmentInput {
  @Field(() => ID, { description: "The ballot. Its annulment must have been proposed." })
  ballotId!: string;
}

@InputType({ description: "The input of withdrawAnnulment." })
export class WithdrawAnnulmentInput {
  @Field(() => ID, { description: "The ballot. Its annulment must have been proposed." })
  ballotId!: string;
}
