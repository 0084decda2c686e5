import { Field, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { BallotMode, TallyVisibility } from "../../ballot/ballot.enums.js";
import { RoundTableKind } from "../../round-table/round-table.enums.js";
import { SpeakingPolicy } from "../../speakers-list/speakers-list.enums.js";
import { MajorityBase, QuestionKind, QuorumBasis, QuorumMeasure, QuorumMoment, RoundReason } from "./rule-set.enums.js";
import { majorityFor, QUESTIONS } from "./rule-set.rules.js";
import type { BodyRules, MajorityRule, QuorumRule, Rules, SpeakingRules } from "./rule-set.rules.js";

@ObjectType("QuorumRule", {
  description: "The quorum: how many delegations must be present, or how many votes must be cast.",
})
@guard(inherited)
@shareable
export class QuorumRuleObject {
  @Field(() => Int, { description: "Numerator of the fraction." })
  numerator: number;
  @Field(() => Int, { description: "Denominator of the fraction." })
  denominator: number;
  @Field(() => Boolean, { description: "True: more than the fraction must be present. False: at least the fraction." })
  isStrict: boolean;
  @Field(() => Int, {
    nullable: true,
    description: "A fixed number of delegations, which replaces the fraction; null if there is none.",
  })
  number: number | null;
  @Field(() => QuorumMeasure, {
    description: "What is compared with the quorum when a ballot closes.",
  })
  measure: string;
  @Field(() => QuorumBasis, {
    description: "The delegations on which the fraction is based.",
  })
  basis: string;
  @Field(() => [QuorumMoment], {
    description: "What requires a quorum. When a ballot closes, the quorum is always checked again.",
  })
  at: readonly string[];
  constructor(rule: QuorumRule) {
    this.basis = rule.basis;
    this.at = rule.at;
    this.numerator = rule.numerator;
    this.denominator = rule.denominator;
    this.isStrict = rule.strict;
    this.number = rule.number;
    this.measure = rule.measure;
  }
}

@ObjectType("MajorityRule", {
  description:
    "A majority: the votes for must reach a fraction of the base. There must also be more votes for than against, so a tie is never adopted.",
})
@guard(inherited)
@shareable
export class MajorityRuleObject {
  @Field(() => String, { description: "The name, for example SIMPLE. `OpenBallotInput.majorityName` accepts it." })
  name: string;
  @Field(() => Int, { description: "Numerator of the fraction." })
  numerator: number;
  @Field(() => Int, { description: "Denominator of the fraction." })
  denominator: number;
  @Field(() => MajorityBase, { description: "What the fraction is taken of." })
  base: MajorityBase;
  @Field(() => Boolean, { description: "True: more than the fraction is needed. False: at least the fraction." })
  isStrict: boolean;
  @Field(() => String, {
    nullable: true,
    description: "The source of the rule; null for the standard majorities.",
  })
  citation: string | null;
  constructor(rule: MajorityRule) {
    this.name = rule.name;
    this.numerator = rule.numerator;
    this.denominator = rule.denominator;
    this.base = MajorityBase[rule.base];
    this.isStrict = rule.strict;
    this.citation = rule.citation ?? null;
  }
}

@ObjectType("RoundsRule", { description: "When a question that was not adopted may be voted on again." })
@guard(inherited)
@shareable
export class RoundsRuleObject {
  @Field(() => Int, {
    description: "Maximum number of ballots on one question, including the first. 1 means that a decision is final.",
  })
  maximum!: number;
  @Field(() => [RoundReason], {
    description: "What allows another round.",
  })
  after!: readonly string[];
}

@ObjectType("QuestionRule", { description: "The default majority for a kind of question." })
@guard(inherited)
@shareable
export class QuestionRuleObject {
  @Field(() => QuestionKind, { description: "The kind of question." })
  question: string;
  @Field(() => String, { description: "The majority that applies if a ballot does not choose another one." })
  majority: string;
  constructor(question: string, majority: string) {
    this.question = question;
    this.majority = majority;
  }
}

@ObjectType("BodyRules", {
  description:
    "The rules for ballots in one kind of round table: the defaults, and the values that may be chosen instead.",
})
@guard(inherited)
@shareable
export class BodyRulesObject {
  @Field(() => RoundTableKind, { description: "The kind of round table." })
  kind: string;
  @Field(() => BallotMode, { description: "The ballot mode that applies if a ballot does not choose another one." })
  mode: string;
  @Field(() => String, { description: "The majority that applies if a ballot does not choose another one." })
  majority: string;
  @Field(() => TallyVisibility, {
    description: "The tally visibility that applies if a ballot does not choose another one.",
  })
  tallyVisibility: string;
  @Field(() => Boolean, {
    description: "Whether conformed translations into all working languages must exist before a vote on a text.",
  })
  hasLanguageGate: boolean;
  @Field(() => [BallotMode], { description: "Ballot modes that may be chosen." })
  modes: readonly string[];
  @Field(() => [String], { description: "Majorities that may be chosen." })
  majorities: readonly string[];
  @Field(() => [QuestionRuleObject], { description: "The default majority for each kind of question." })
  questions: QuestionRuleObject[];
  constructor(kind: string, rules: BodyRules) {
    this.kind = kind;
    this.mode = rules.mode;
    this.majority = rules.majority;
    this.tallyVisibility = rules.tallyVisibility;
    this.hasLanguageGate = rules.languageGate;
    this.modes = rules.modes;
    this.majorities = rules.majorities;
    this.questions = QUESTIONS.map((question) => new QuestionRuleObject(question, majorityFor(rules, question)));
  }
}

export function rulesObjects(rules: Rules): BodyRulesObject[] {
  return Object.entries(rules.bodies).flatMap(([kind, body]) => (body ? [new BodyRulesObject(kind, body)] : []));
}

@ObjectType("SpeakingRules", { description: "The rules for the speakers' list." })
@guard(inherited)
@shareable
export class SpeakingRulesObject {
  @Field(() => Int, {
    nullable: true,
    description: "Speaking time for one intervention in seconds; null if there is no limit.",
  })
  seconds!: number | null;
  @Field(() => Int, { description: "Speaking time for a right of reply in seconds." })
  replySeconds!: number;
  @Field(() => Int, { description: "Maximum number of replies of a delegation on one agenda item." })
  repliesPerItem!: number;
  @Field(() => SpeakingPolicy, {
    description: "The order of speakers.",
  })
  policy!: string;
  @Field(() => Boolean, { description: "Whether observer delegations speak after all member delegations." })
  observersLast!: boolean;
}

@ObjectType("DisclosureRule", {
  description: "When the tally of a secret ballot is published. Otherwise only its outcome is.",
})
@guard(inherited)
@shareable
export class DisclosureRuleObject {
  @Field(() => Int, {
    name: "minimumPapers",
    description: "Minimum number of sealed papers for which the tally is published.",
  })
  papers!: number;
  @Field(() => Boolean, {
    description: "Whether a unanimous tally is withheld, because it would reveal the choice of every voter.",
  })
  hideUnanimity!: boolean;
  @Field(() => Int, {
    name: "minimumDissent",
    description:
      "Applies if `hideUnanimity` is true: the tally is published only if at least this number of papers differ from the most frequent choice. With 3, tallies with no, one or two differing papers are withheld, so that a single dissenter cannot deduce the choices of the others.",
  })
  outside!: number;
  @Field(() => Int, {
    name: "repeatDifference",
    description:
      "The tally is withheld if the voters differ by at most this number from those of an earlier secret ballot on the same question whose tally was published. The difference of the two tallies could reveal their choices. -1 turns this rule off.",
  })
  repeats!: number;
}

@ObjectType("RuleCitation", { description: "The source of a rule." })
@guard(inherited)
@shareable
export class RuleCitation {
  @Field(() => String, {
    description:
      "The topic of the rule: quorum, majority, casting, languageGate, locking, texts, speaking, disclosure, rounds or alphabeticalOrder.",
  })
  topic: string;
  @Field(() => String, { description: "The source, for example an article of the rules of procedure." })
  citation: string;
  constructor(topic: string, citation: string) {
    this.topic = topic;
    this.citation = citation;
  }
}

export const speakingObject = (rules: SpeakingRules): SpeakingRulesObject =>
  Object.assign(new SpeakingRulesObject(), rules);
