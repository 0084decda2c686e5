import { Field, ID, InputType, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { Locale } from "../../platform/graphql/locale.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { TooFewSponsors } from "../recommendation/recommendation.errors.js";
import {
  AgendaItemNotUnderDiscussion,
  NotPresent,
  QuorumNotMet,
  RoundTableNotOpen,
} from "../round-table/round-table.errors.js";
import type { BallotClosingService } from "./ballot-closing.service.js";
import type { BallotOpeningService } from "./ballot-opening.service.js";
import { Ballot } from "./ballot.entity.js";
import { BallotMode, VoteChoice } from "./ballot.enums.js";
import * as errors from "./ballot.errors.js";
import { withVote } from "./ballot.loaders.js";
import type { VoteReceipt } from "./record-votes.js";
import type { VotingService } from "./voting.service.js";
import { BallotTermsInput } from "./ballot-terms.types.js";

@InputType({ description: "The question of a ballot in one language." })
class TranslatedQuestionInput {
  @Field(() => Locale, { description: "The language." })
  locale!: Locale;

  @Field(() => String, { description: "The question, up to 500 characters." })
  text!: string;
}

@InputType({
  description: "The input of openBallot. The rule set of the conference supplies the values that are omitted.",
})
export class OpenBallotInput extends BallotTermsInput {
  @Field(() => ID, {
    description:
      "The recommendation. It must be PROPOSED or UNDER_CONSIDERATION, and its agenda item must be under discussion. It may be NOT_ADOPTED if `Ballot.allowsAnotherRound` is true for the last ballot on it.",
  })
  recommendationId!: string;

  @Field(() => ID, {
    nullable: true,
    description:
      "An amendment to the recommendation, to vote on the amendment instead of the whole text. It must be IN_ORDER or PROPOSED, or REJECTED if the rule set allows another round. If it is PROPOSED, opening the ballot rules that it is in order.",
  })
  amendmentId?: string | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The question that is read out, up to 500 characters. If omitted, it is made from the symbol and the title, in all languages. Whatever it says, Yes adopts the text or the amendment; use `openMotion` for other questions.",
  })
  question?: string | null;

  @Field(() => [TranslatedQuestionInput], {
    nullable: true,
    description: "Translations of `question`, at most one for each language.",
  })
  questionTranslations?: TranslatedQuestionInput[] | null;
}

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
    IdempotencyConflict,
  ],
);

@InputType()
export abstract class VoteInput extends RetryableInput {
  @Field(() => ID, { description: "The ballot." })
  ballotId!: string;

  @Field(() => VoteChoice, { description: "The choice." })
  choice!: VoteChoice;

  @Field(() => BallotMode, {
    nullable: true,
    description: "The mode that the voter was shown. If the ballot has another mode, the result is ModeMismatch.",
  })
  expectedMode?: BallotMode | null;
}

@InputType({ description: "The input of castVote." })
class CastVoteInput extends VoteInput {}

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

@InputType({ description: "The input of changeVote." })
class ChangeVoteInput extends VoteInput {}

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

@InputType({ description: "The input of closeBallot." })
class CloseBallotInput {
  @Field(() => ID, { description: "The ballot. It must be OPEN or LOCKING." })
  ballotId!: string;
}

const CloseBallot = mutationResult(
  "closeBallot",
  "The ballot is closed, the votes are counted and the decision is stored.",
  { ballot: [Ballot, "The ballot."] },
  [InvalidState, errors.BallotClosed, errors.BallotSealFaulty],
);

@InputType({ description: "The input of cancelBallot." })
class CancelBallotInput {
  @Field(() => ID, { description: "The ballot. It must be OPEN or LOCKING." })
  ballotId!: string;

  @Field(() => String, { description: "The reason, shown to the round table; up to 500 characters." })
  reason!: string;
}

const CancelBallot = mutationResult(
  "cancelBallot",
  "The ballot has ended without a count.",
  { ballot: [Ballot, "The ballot."] },
  [InvalidInput, InvalidState, errors.BallotClosed],
);

@InputType({ description: "The input of declareDecision." })
class DeclareDecisionInput {
  @Field(() => ID, { description: "The ballot. It must be CLOSED." })
  ballotId!: string;
}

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
