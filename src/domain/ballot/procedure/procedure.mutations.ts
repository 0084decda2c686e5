import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import {
  IdempotencyConflict,
  InvalidInput,
  InvalidState,
  StaleVersion,
} from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, RetryableInput } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { NotPresent, RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import { Ballot } from "../ballot.entity.js";
import { VoteChoice } from "../ballot.enums.js";
import * as errors from "../ballot.errors.js";
import type { AnnulmentService } from "./annulment.service.js";
import type { ConsensusService } from "./consensus.service.js";
import { ReadIn } from "./procedure.entity.js";
import { SecondPersonNeeded } from "./procedure.errors.js";
import type { ReadInVoteService } from "./read-in-vote.service.js";
import type { RollCallVoteService } from "./roll-call-vote.service.js";
import type { VoteIntentionService } from "./vote-intention.service.js";

@InputType({ description: "The input of objectToConsensus." })
class ObjectToConsensusInput {
  @Field(() => ID, { description: "The ballot. Its mode must be CONSENSUS." })
  ballotId!: string;

  @Field(() => String, { nullable: true, description: "The reason, for the record; up to 2,000 characters." })
  reason?: string | null;
}

const ObjectToConsensus = mutationResult(
  "objectToConsensus",
  "The objection is recorded and has ended the ballot.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidInput, InvalidState, errors.BallotClosed, NotPresent],
);

@InputType({ description: "The input of callNextDelegation." })
class CallNextDelegationInput extends RetryableInput {
  @Field(() => ID, { description: "The ballot. Its mode must be ROLL_CALL." })
  ballotId!: string;

  @Field(() => Int, {
    nullable: true,
    description:
      "Number of the latest call that the chair was shown; 0 before the first call. If another delegation has been called since, the result is StaleVersion. So a request that is sent twice calls only one delegation.",
  })
  lastCall?: number | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "The delegation to call; by default the next one. The chair may call any eligible delegation in this way, also one that has voted and wants to change its vote, or one that is in the meeting room but not checked in. To vote, a delegate must check in first.",
  })
  delegationId?: string | null;
}

const CallNextDelegation = mutationResult(
  "callNextDelegation",
  "The next delegation is called. If only absent delegations were left, they are marked and nobody is called.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [StaleVersion, InvalidInput, InvalidState, errors.BallotClosed, IdempotencyConflict],
);

@InputType({ description: "The input of admitToBallot." })
class AdmitToBallotInput {
  @Field(() => ID, { description: "The ballot. It must be OPEN or LOCKING." })
  ballotId!: string;

  @Field(() => ID, { description: "The delegation. It must have a seat at the round table." })
  delegationId!: string;
}

const AdmitToBallot = mutationResult(
  "admitToBallot",
  "The delegation is on the list of eligible delegations and may vote.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidState, errors.BallotClosed, errors.RuleSetForbids],
);

@InputType({ description: "The input of proposeReadIn." })
export class ProposeReadInInput extends RetryableInput {
  @Field(() => ID, { description: "The ballot. It must accept votes, in mode RECORDED or ROLL_CALL." })
  ballotId!: string;

  @Field(() => ID, { description: "The delegate who said the vote aloud. The delegate must be checked in." })
  delegateId!: string;

  @Field(() => VoteChoice, { description: "The choice that the delegate said." })
  choice!: VoteChoice;
}

const ProposeReadIn = mutationResult(
  "proposeReadIn",
  "The vote is entered. It counts after another person has confirmed it.",
  { readIn: [ReadIn, "The read-in vote."] },
  [
    InvalidInput,
    InvalidState,
    errors.BallotClosed,
    RoundTableNotOpen,
    NotPresent,
    errors.AlreadyVoted,
    errors.VotesNotTaken,
    errors.NotCalled,
    IdempotencyConflict,
  ],
);

@InputType({ description: "The input of confirmReadIn." })
class ConfirmReadInInput {
  @Field(() => ID, { description: "The read-in vote." })
  readInId!: string;
}

const ConfirmReadIn = mutationResult(
  "confirmReadIn",
  "The vote is recorded and counted.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [
    InvalidState,
    errors.BallotClosed,
    RoundTableNotOpen,
    NotPresent,
    errors.AlreadyVoted,
    errors.VotesNotTaken,
    errors.NotCalled,
    SecondPersonNeeded,
  ],
);

@InputType({ description: "The input of rejectReadIn." })
class RejectReadInInput {
  @Field(() => ID, { description: "The read-in vote." })
  readInId!: string;
}

const RejectReadIn = mutationResult(
  "rejectReadIn",
  "The read-in vote is rejected and is not counted.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidState],
);

@InputType({ description: "The input of recordVoteIntention." })
class RecordVoteIntentionInput {
  @Field(() => ID, {
    description: "The ballot. It must be CLOSED or DECLARED, and its mode must be RECORDED or ROLL_CALL.",
  })
  ballotId!: string;

  @Field(() => VoteChoice, { description: "How the delegation intended to vote." })
  choice!: VoteChoice;

  @Field(() => String, { nullable: true, description: "A statement of the delegation; up to 2,000 characters." })
  statement?: string | null;
}

const RecordVoteIntention = mutationResult(
  "recordVoteIntention",
  "The intention is recorded and is shown next to the votes.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidInput, InvalidState],
);

@InputType({ description: "The input of proposeAnnulment." })
class ProposeAnnulmentInput {
  @Field(() => ID, { description: "The ballot. It must be CLOSED or DECLARED." })
  ballotId!: string;

  @Field(() => String, { description: "The reason, shown to the round table; up to 500 characters." })
  reason!: string;
}

const ProposeAnnulment = mutationResult(
  "proposeAnnulment",
  "The annulment is proposed. Another person must confirm it.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidInput, InvalidState],
);

@InputType({ description: "The input of confirmAnnulment." })
class ConfirmAnnulmentInput {
  @Field(() => ID, { description: "The ballot. Its annulment must have been proposed." })
  ballotId!: string;
}

const ConfirmAnnulment = mutationResult(
  "confirmAnnulment",
  "The ballot is annulled.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidState, SecondPersonNeeded],
);

@InputType({ description: "The input of withdrawAnnulment." })
class WithdrawAnnulmentInput {
  @Field(() => ID, { description: "The ballot. Its annulment must have been proposed." })
  ballotId!: string;
}

const WithdrawAnnulment = mutationResult(
  "withdrawAnnulment",
  "The proposal to annul the ballot is withdrawn.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidState],
);

/** Mutations for consensus, roll-call votes, late admission, read-in votes, vote intentions and annulments. */
@Resolver()
export class ProcedureMutations {
  constructor(
    private readonly consensus: ConsensusService,
    private readonly rollCalls: RollCallVoteService,
    private readonly readIns: ReadInVoteService,
    private readonly intentions: VoteIntentionService,
    private readonly annulments: AnnulmentService,
  ) {}

  @mutation(
    ObjectToConsensus,
    "Objects to a consensus on behalf of the viewer's delegation. The objection ends the ballot; a recorded ballot may follow.",
  )
  async objectToConsensus(
    @input(ObjectToConsensusInput) { ballotId, reason }: ObjectToConsensusInput,
    @currentViewer viewer: Viewer,
  ) {
    return ObjectToConsensus.success({ ballot: await this.consensus.object(viewer, ballotId, reason) });
  }

  @mutation(
    CallNextDelegation,
    "Calls the next delegation in a roll-call vote. The order is alphabetical and starts with a delegation drawn by lot. Absent delegations, of which no delegate is checked in, are marked (`EligibleDelegation.absentAt`) and passed over. Then all that did not vote and are present are called once more. If only absent delegations are left, they are marked and nobody is called. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async callNextDelegation(
    @input(CallNextDelegationInput) input: CallNextDelegationInput,
    @currentViewer viewer: Viewer,
  ) {
    return CallNextDelegation.success({ ballot: await this.rollCalls.callNext(viewer, input.ballotId, input) });
  }

  @mutation(
    AdmitToBallot,
    "Adds a delegation that arrived late to the list of an open ballot, if the rule set allows it. The late admission is recorded. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async admitToBallot(
    @input(AdmitToBallotInput) { ballotId, delegationId }: AdmitToBallotInput,
    @currentViewer viewer: Viewer,
  ) {
    return AdmitToBallot.success({ ballot: await this.rollCalls.admit(viewer, ballotId, delegationId) });
  }

  @mutation(
    ProposeReadIn,
    "Enters a vote that a delegate said aloud because the delegate's device failed, and checks the delegate in. The vote counts after a second person has confirmed it. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async proposeReadIn(@input(ProposeReadInInput) input: ProposeReadInInput, @currentViewer viewer: Viewer) {
    return ProposeReadIn.success({ readIn: await this.readIns.propose(viewer, input) });
  }

  @mutation(
    ConfirmReadIn,
    "Confirms a vote that another person entered with proposeReadIn. The vote is then recorded and counted. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async confirmReadIn(@input(ConfirmReadInInput) { readInId }: ConfirmReadInInput, @currentViewer viewer: Viewer) {
    return ConfirmReadIn.success({ ballot: await this.readIns.confirm(viewer, readInId) });
  }

  @mutation(
    RejectReadIn,
    "Rejects a vote that was entered with proposeReadIn. The entry stays on record but is never counted. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async rejectReadIn(@input(RejectReadInInput) { readInId }: RejectReadInInput, @currentViewer viewer: Viewer) {
    return RejectReadIn.success({ ballot: await this.readIns.reject(viewer, readInId) });
  }

  @mutation(
    RecordVoteIntention,
    "Records, after the close, how the viewer's delegation intended to vote. The intention is shown next to the votes and is never counted.",
  )
  async recordVoteIntention(
    @input(RecordVoteIntentionInput) { ballotId, choice, statement }: RecordVoteIntentionInput,
    @currentViewer viewer: Viewer,
  ) {
    return RecordVoteIntention.success({ ballot: await this.intentions.record(viewer, ballotId, choice, statement) });
  }

  @mutation(
    ProposeAnnulment,
    "Proposes to declare a closed ballot void. An annulment needs the chair and the secretariat: one proposes it and the other confirms it.",
  )
  async proposeAnnulment(
    @input(ProposeAnnulmentInput) { ballotId, reason }: ProposeAnnulmentInput,
    @currentViewer viewer: Viewer,
  ) {
    return ProposeAnnulment.success({ ballot: await this.annulments.propose(viewer, ballotId, reason) });
  }

  @mutation(
    ConfirmAnnulment,
    "Confirms an annulment. If the chair proposed it, the secretariat must confirm it, and vice versa. The ballot stays on record, and a new ballot may replace it.",
  )
  async confirmAnnulment(
    @input(ConfirmAnnulmentInput) { ballotId }: ConfirmAnnulmentInput,
    @currentViewer viewer: Viewer,
  ) {
    return ConfirmAnnulment.success({ ballot: await this.annulments.confirm(viewer, ballotId) });
  }

  @mutation(
    WithdrawAnnulment,
    "Withdraws a proposal to annul a ballot. The proposal stays on record, and a new one can be made. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async withdrawAnnulment(
    @input(WithdrawAnnulmentInput) { ballotId }: WithdrawAnnulmentInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawAnnulment.success({ ballot: await this.annulments.withdraw(viewer, ballotId) });
  }
}
