import { Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { TooFewSponsors } from "../recommendation/recommendation.errors.js";
import {
  AgendaItemNotUnderDiscussion,
  NotPresent,
  QuorumNotMet,
  RoundTableNotOpen,
} from "../round-table/round-table.errors.js";
import type { BallotClosingService } from "./decisions/ballot-closing.service.js";
import type { BallotOpeningService } from "./opening/ballot-opening.service.js";
import { Ballot } from "./ballot.entity.js";
import * as errors from "./ballot.errors.js";
import {
  CancelBallotInput,
  CastVoteInput,
  ChangeVoteInput,
  CloseBallotInput,
  DeclareDecisionInput,
  OpenBallotInput,
} from "./ballot.inputs.js";
import { withVote } from "./ballot.loaders.js";
import type { VoteReceipt } from "./votes/record-votes.js";
import type { VotingService } from "./votes/voting.service.js";

const OpenBallot = mutationResult(
  "openBallot",
  "The ballot is open and accepts votes.",
  {
    ballot: [Ballot, "The ballot."],
    warnings: [
      [String],
      "Warnings for the chair (English), for example that another amendment comes first in the voting order.",
    ],
  },
  [
    InvalidInput,
    InvalidState,
    RoundTableNotOpen,
    AgendaItemNotUnderDiscussion,
    errors.BallotAlreadyOpen,
    QuorumNotMet,
    errors.LanguageGateClosed,
    errors.RuleSetForbids,
    errors.ModeNotAvailable,
    TooFewSponsors,
  ],
);

const CastVote = mutationResult(
  "castVote",
  "The vote is recorded and counted.",
  {
    castAt: [Date, "When the vote was recorded, by the database clock.", "nullable"],
    ballot: [Ballot, "The ballot. Its turnout and tally include this vote."],
  },
  [
    NotPresent,
    InvalidInput,
    RoundTableNotOpen,
    errors.BallotClosed,
    errors.AlreadyVoted,
    errors.ModeMismatch,
    errors.VotesNotTaken,
    errors.NotCalled,
    IdempotencyConflict,
  ],
);

const ChangeVote = mutationResult(
  "changeVote",
  "The new vote is recorded and counted instead of the earlier one.",
  {
    castAt: [Date, "When the vote was recorded, by the database clock.", "nullable"],
    ballot: [Ballot, "The ballot. Its turnout and tally include this vote."],
  },
  [
    NotPresent,
    InvalidInput,
    InvalidState,
    errors.VotesNotTaken,
    RoundTableNotOpen,
    errors.BallotClosed,
    errors.ModeMismatch,
    errors.NotCalled,
    IdempotencyConflict,
  ],
);

const CloseBallot = mutationResult(
  "closeBallot",
  "The ballot is closed, the votes are counted and the decision is stored.",
  { ballot: [Ballot, "The ballot."] },
  [InvalidState, errors.BallotClosed, errors.BallotSealFaulty],
);

const CancelBallot = mutationResult(
  "cancelBallot",
  "The ballot has ended without a count.",
  { ballot: [Ballot, "The ballot."] },
  [InvalidInput, InvalidState, errors.BallotClosed],
);

const DeclareDecision = mutationResult(
  "declareDecision",
  "The decision is declared.",
  { ballot: [Ballot, "The ballot."] },
  [InvalidState],
);

@Resolver()
export class BallotMutations {
  constructor(
    private readonly opening: BallotOpeningService,
    private readonly voting: VotingService,
    private readonly closing: BallotClosingService,
  ) {}

  @mutation(
    OpenBallot,
    "Opens a ballot on a recommendation, or on an amendment to it, and freezes the list of delegations that may vote. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async openBallot(@input(OpenBallotInput) input: OpenBallotInput, @currentViewer viewer: Viewer) {
    return OpenBallot.success(await this.opening.open(viewer, input));
  }

  @mutation(
    CastVote,
    "Casts the vote of the viewer's delegation. It never replaces an earlier vote. A retry with the same idempotencyKey is safe. In a roll-call vote, a delegation can vote only while it is being called; otherwise the result is NotCalled.",
  )
  async castVote(@input(CastVoteInput) input: CastVoteInput, @currentViewer viewer: Viewer) {
    return CastVote.success(voteResult(await this.voting.cast(viewer, input)));
  }

  @mutation(
    ChangeVote,
    "Replaces the vote of the viewer's delegation while the ballot is open, if the rule set allows it. The earlier votes stay on record. In a roll-call vote, a delegation can change its vote only until the chair calls the next one; otherwise the result is NotCalled.",
  )
  async changeVote(@input(ChangeVoteInput) input: ChangeVoteInput, @currentViewer viewer: Viewer) {
    return ChangeVote.success(voteResult(await this.voting.change(viewer, input)));
  }

  @mutation(
    CloseBallot,
    "Closes a ballot, counts the votes and stores the decision in one transaction. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async closeBallot(@input(CloseBallotInput) { ballotId }: CloseBallotInput, @currentViewer viewer: Viewer) {
    return CloseBallot.success({ ballot: await this.closing.close(viewer, ballotId) });
  }

  @mutation(
    CancelBallot,
    "Ends a ballot without counting the votes. The ballot stays on record. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async cancelBallot(@input(CancelBallotInput) { ballotId, reason }: CancelBallotInput, @currentViewer viewer: Viewer) {
    return CancelBallot.success({ ballot: await this.closing.cancel(viewer, ballotId, reason) });
  }

  @mutation(
    DeclareDecision,
    "Declares the decision of a closed ballot. From then on, everyone admitted to the round table can see it. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async declareDecision(
    @input(DeclareDecisionInput) { ballotId }: DeclareDecisionInput,
    @currentViewer viewer: Viewer,
  ) {
    return DeclareDecision.success({ ballot: await this.closing.declare(viewer, ballotId) });
  }
}

function voteResult({ castAt, ballot, afterVote }: VoteReceipt): { castAt: Date | null; ballot: Ballot } {
  return { castAt, ballot: withVote(ballot, afterVote) };
}
