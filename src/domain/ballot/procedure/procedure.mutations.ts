import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { NotPresent, RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import { Ballot } from "../ballot.entity.js";
import * as errors from "../ballot.errors.js";
import type { AnnulmentService } from "./annulment.service.js";
import type { ConsensusService } from "./consensus.service.js";
import { ReadIn } from "./procedure.entity.js";
import { SecondPersonNeeded } from "../../round-table/second-person.errors.js";
import {
  AdmitToBallotInput,
  CallNextDelegationInput,
  ConfirmAnnulmentInput,
  ConfirmReadInInput,
  ObjectToConsensusInput,
  ProposeAnnulmentInput,
  ProposeReadInInput,
  RecordVoteIntentionInput,
  RejectReadInInput,
  WithdrawAnnulmentInput,
} from "./procedure.inputs.js";
import type { ReadInVoteService } from "./read-in-vote.service.js";
import type { RollCallVoteService } from "./roll-call-vote.service.js";
import type { VoteIntentionService } from "./vote-intention.service.js";

const ObjectToConsensus = mutationResult(
  "objectToConsensus",
  "The objection is recorded and has ended the ballot.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidInput, InvalidState, errors.BallotClosed, NotPresent],
);

const CallNextDelegation = mutationResult(
  "callNextDelegation",
  "The next delegation is called. If only absent delegations were left, they are marked and nobody is called.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [StaleVersion, InvalidInput, InvalidState, errors.BallotClosed],
);

const AdmitToBallot = mutationResult(
  "admitToBallot",
  "The delegation is on the list of eligible delegations and may vote.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidState, errors.BallotClosed, errors.RuleSetForbids],
);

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
  ],
);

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

const RejectReadIn = mutationResult(
  "rejectReadIn",
  "The read-in vote is rejected and is not counted.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidState],
);

const RecordVoteIntention = mutationResult(
  "recordVoteIntention",
  "The intention or the reservation is recorded.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidInput, InvalidState],
);

const ProposeAnnulment = mutationResult(
  "proposeAnnulment",
  "The annulment is proposed. Another person must confirm it.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidInput, InvalidState],
);

const ConfirmAnnulment = mutationResult(
  "confirmAnnulment",
  "The ballot is annulled.",
  { ballot: [Ballot, "The ballot in its current state."] },
  [InvalidState, SecondPersonNeeded],
);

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
    "Objects to a consensus on behalf of the viewer's delegation, or of the one that the chair names. The objection ends the ballot; a recorded ballot may follow.",
  )
  async objectToConsensus(@input(ObjectToConsensusInput) input: ObjectToConsensusInput, @currentViewer viewer: Viewer) {
    return ObjectToConsensus.success({ ballot: await this.consensus.object(viewer, input) });
  }

  @mutation(
    CallNextDelegation,
    "Calls the next delegation in a roll-call vote. The order is alphabetical and starts with a delegation drawn by lot. Absent delegations, of which no delegate is checked in, are marked (`EligibleDelegation.absentAt`) and passed over. Then all that did not vote and are present are called once more. If only absent delegations are left, they are marked and nobody is called. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async callNextDelegation(
    @input(CallNextDelegationInput) input: CallNextDelegationInput,
    @currentViewer viewer: Viewer,
  ) {
    return CallNextDelegation.success({ ballot: await this.rollCalls.callNext(viewer, input) });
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
    "Records, after the close, how the viewer's delegation intended to vote. The intention is shown next to the votes and is never counted. With `isReservation`, it records a reservation to a consensus, which stands below the decision and does not change it.",
  )
  async recordVoteIntention(
    @input(RecordVoteIntentionInput) input: RecordVoteIntentionInput,
    @currentViewer viewer: Viewer,
  ) {
    return RecordVoteIntention.success({ ballot: await this.intentions.record(viewer, input) });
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
