import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { BallotMode, TallyVisibility } from "../ballot/ballot.enums.js";
import { DelegateFunction } from "../conference/delegations/delegate.enums.js";
import {
  MajorityBase,
  QuestionKind,
  QuorumBasis,
  QuorumMeasure,
  QuorumMoment,
  RoundReason,
  VoteChangeLimit,
} from "../conference/rule-sets/rule-set.enums.js";
import { RoundTableKind } from "../round-table/round-table.enums.js";
import { SpeakingPolicy } from "../speakers-list/speakers-list.enums.js";
import { DRY_RUN } from "./consequences.types.js";

const optional = (description: string): { nullable: true; description: string } => ({ nullable: true, description });

@InputType({
  description: "A change of the quorum. A fraction replaces a fixed number, and a fixed number the fraction.",
})
export class QuorumRuleInput {
  @Field(() => Int, optional("Numerator of the fraction, from 1 to 1000."))
  numerator?: number | null;

  @Field(() => Int, optional("Denominator of the fraction, from 1 to 1000."))
  denominator?: number | null;

  @Field(() => Boolean, optional("True: more than the fraction must be present. False: at least the fraction."))
  isStrict?: boolean | null;

  @Field(() => Int, optional("A fixed number of delegations, from 1 to 1000."))
  number?: number | null;

  @Field(() => QuorumBasis, optional("The delegations on which the fraction is based."))
  basis?: QuorumBasis | null;

  @Field(() => QuorumMeasure, optional("What is compared with the quorum when a ballot closes."))
  measure?: QuorumMeasure | null;

  @Field(() => [QuorumMoment], optional("What requires a quorum."))
  at?: QuorumMoment[] | null;
}

@InputType({ description: "The default majority for a kind of question." })
export class QuestionRuleInput {
  @Field(() => QuestionKind, { description: "The kind of question." })
  question!: QuestionKind;

  @Field(() => String, { description: "The name of the majority." })
  majority!: string;
}

@InputType({
  description: "A change of the rules for ballots. A new default is allowed from then on, unless its list is sent.",
})
export class BodyRulesInput {
  @Field(() => RoundTableKind, optional("The kind of round table; all kinds if omitted."))
  kind?: RoundTableKind | null;

  @Field(() => BallotMode, optional("The default ballot mode."))
  mode?: BallotMode | null;

  @Field(
    () => String,
    optional(
      "The name of the default majority, for example TWO_THIRDS. It replaces those in `questions`, unless these are sent too.",
    ),
  )
  majority?: string | null;

  @Field(() => TallyVisibility, optional("The default tally visibility."))
  tallyVisibility?: TallyVisibility | null;

  @Field(() => Boolean, optional("Whether a text must be conformed in all working languages before its vote."))
  hasLanguageGate?: boolean | null;

  @Field(() => [BallotMode], optional("The ballot modes that may be chosen."))
  modes?: BallotMode[] | null;

  @Field(() => [String], optional("The names of the majorities that may be chosen."))
  majorities?: string[] | null;

  @Field(() => [QuestionRuleInput], optional("The kinds of questions that have another default majority."))
  questions?: QuestionRuleInput[] | null;
}

@InputType({ description: "A majority that the rules define themselves." })
export class MajorityRuleInput {
  @Field(() => String, { description: "The name: 2 to 40 capital letters, digits and underscores." })
  name!: string;

  @Field(() => Int, { description: "Numerator of the fraction." })
  numerator!: number;

  @Field(() => Int, { description: "Denominator of the fraction." })
  denominator!: number;

  @Field(() => MajorityBase, { description: "What the fraction is taken of." })
  base!: MajorityBase;

  @Field(() => Boolean, { description: "True: more than the fraction is needed. False: at least the fraction." })
  isStrict!: boolean;

  @Field(() => String, { description: "The source of the rule." })
  citation!: string;
}

@InputType({ description: "When a question that was not adopted may be voted on again." })
export class RoundsRuleInput {
  @Field(() => Int, {
    description: "Maximum number of ballots on one question, from 1 to 20. With 1, a decision is final.",
  })
  maximum!: number;

  @Field(() => [RoundReason], { defaultValue: [], description: "What allows another round." })
  after!: RoundReason[];
}

@InputType({ description: "A change of when the tally of a secret ballot is published. See `DisclosureRule`." })
export class DisclosureRuleInput {
  @Field(() => Int, optional("Minimum number of sealed papers, from 2 to 1000."))
  minimumPapers?: number | null;

  @Field(() => Boolean, optional("Whether a unanimous or nearly unanimous tally is withheld."))
  hideUnanimity?: boolean | null;

  @Field(() => Int, optional("Minimum number of papers that differ from the most frequent choice, from 2 to 1000."))
  minimumDissent?: number | null;

  @Field(() => Int, optional("By how many voters a repeated ballot must differ, from -1 to 1000."))
  repeatDifference?: number | null;
}

@InputType({ description: "A change of the rules for the speakers' list." })
export class SpeakingRulesInput {
  @Field(() => Int, optional("Speaking time in seconds, from 5 to 7200. Null means no limit."))
  seconds?: number | null;

  @Field(() => Int, optional("Speaking time for a right of reply in seconds."))
  replySeconds?: number | null;

  @Field(() => Int, optional("Maximum number of replies of a delegation on one agenda item, from 0 to 20."))
  repliesPerItem?: number | null;

  @Field(() => SpeakingPolicy, optional("The order of speakers."))
  policy?: SpeakingPolicy | null;

  @Field(() => Boolean, optional("Whether observer delegations speak after all member delegations."))
  observersLast?: boolean | null;
}

@InputType({ description: "The source of a rule." })
export class RuleCitationInput {
  @Field(() => String, { description: "The topic, as in `RuleCitation.topic`." })
  topic!: string;

  @Field(() => String, { description: "The source, up to 1,000 characters." })
  citation!: string;
}

@InputType({
  description:
    "Input for changing the rules of a conference. The fields are those of `RuleSet`. At every level, a field that is omitted keeps its value.",
})
export class ChangeRulesInput {
  @Field(() => ID, { description: "The conference. None of its round tables may have an undeclared ballot." })
  conferenceId!: string;

  @Field(
    () => String,
    optional("Starts from shipped rules instead of the present ones: ROTUNDA-GENERIC or ROTUNDA-HNCB."),
  )
  basedOn?: string | null;

  @Field(() => String, optional("The title, up to 200 characters."))
  title?: string | null;

  @Field(() => String, optional("The source of the rules, up to 1,000 characters."))
  citation?: string | null;

  @Field(() => QuorumRuleInput, optional("The quorum."))
  quorum?: QuorumRuleInput | null;

  @Field(() => [BodyRulesInput], optional("The rules for ballots. Up to 8 changes, which apply in their order."))
  bodies?: BodyRulesInput[] | null;

  @Field(() => [MajorityRuleInput], optional("Replaces all majorities that the rules define themselves. At most 20."))
  majorities?: MajorityRuleInput[] | null;

  @Field(() => RoundsRuleInput, optional("Further rounds. A question that was already voted on keeps its rules."))
  rounds?: RoundsRuleInput | null;

  @Field(() => Boolean, optional("Whether a delegation may change its recorded vote."))
  allowsVoteChange?: boolean | null;

  @Field(() => VoteChangeLimit, optional("Until when a vote may be changed."))
  changeUntil?: VoteChangeLimit | null;

  @Field(() => Boolean, optional("Whether the head may replace the vote that another member of the delegation cast."))
  headMayOverride?: boolean | null;

  @Field(() => [DelegateFunction], optional("The functions in a delegation that may cast its vote."))
  mayCast?: DelegateFunction[] | null;

  @Field(() => Boolean, optional("Whether the chair may admit a delegation to an open ballot."))
  allowsLateAdmission?: boolean | null;

  @Field(() => Int, optional("Length of the countdown before a ballot closes, from 3 to 600 seconds."))
  lockSeconds?: number | null;

  @Field(
    () => DisclosureRuleInput,
    optional("When secret tallies are published. After a secret ballot it can only become stricter."),
  )
  disclosure?: DisclosureRuleInput | null;

  @Field(() => Int, optional("Number of sponsors that a recommendation needs, from 1 to 100."))
  minimumSponsors?: number | null;

  @Field(() => Boolean, optional("Whether an amendment may be amended."))
  allowsSubAmendments?: boolean | null;

  @Field(() => SpeakingRulesInput, optional("The rules for the speakers' list."))
  speaking?: SpeakingRulesInput | null;

  @Field(() => Locale, optional("The language in whose alphabetical order delegations are listed and called."))
  alphabeticalOrder?: Locale | null;

  @Field(
    () => [RuleCitationInput],
    optional(
      "New sources of single rules. If the quorum or a majority changes without one, its former source is dropped.",
    ),
  )
  citations?: RuleCitationInput[] | null;

  @Field(() => Boolean, DRY_RUN)
  dryRun!: boolean;
}
