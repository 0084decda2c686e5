import { Field, ID, InputType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { KEY_DESCRIPTION } from "../../platform/graphql/mutation.js";
import { OPENED_WORDING } from "../recommendation/amendments/amendment-guards.js";
import { BallotMode, VoteChoice } from "./ballot.enums.js";
import { BallotTermsInput } from "./ballot-terms.inputs.js";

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

  @Field(() => String, { nullable: true, description: OPENED_WORDING })
  wordingHash?: string | null;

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

@InputType()
export abstract class VoteInput {
  @Field(() => String, { nullable: true, description: KEY_DESCRIPTION })
  idempotencyKey?: string | null;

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
export class CastVoteInput extends VoteInput {}

@InputType({ description: "The input of changeVote." })
export class ChangeVoteInput extends VoteInput {
  @Field(() => VoteChoice, {
    nullable: true,
    description:
      "The vote that this one replaces. Another one gives ANSWER_CHANGED, so a request that was held up undoes no later change. If omitted, any vote is replaced.",
  })
  expectedChoice?: VoteChoice | null;
}

@InputType({ description: "The input of closeBallot." })
export class CloseBallotInput {
  @Field(() => ID, { description: "The ballot. It must be OPEN or LOCKING." })
  ballotId!: string;
}

@InputType({ description: "The input of cancelBallot." })
export class CancelBallotInput {
  @Field(() => ID, { description: "The ballot. It must be OPEN or LOCKING." })
  ballotId!: string;

  @Field(() => String, { description: "The reason, shown to the round table; up to 500 characters." })
  reason!: string;
}

@InputType({ description: "The input of declareDecision." })
export class DeclareDecisionInput {
  @Field(() => ID, { description: "The ballot. It must be CLOSED." })
  ballotId!: string;
}
