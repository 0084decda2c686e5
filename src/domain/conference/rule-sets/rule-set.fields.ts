import { FieldResolver, Int, Resolver, Root } from "type-graphql";
import { languageTag, Locale } from "../../../platform/graphql/locale.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { DelegateFunction } from "../delegations/delegate.enums.js";
import { RuleSet } from "./rule-set.entity.js";
import { VoteChangeLimit } from "./rule-set.enums.js";
import {
  BodyRulesObject,
  DisclosureRuleObject,
  MajorityRuleObject,
  QuorumRuleObject,
  RoundsRuleObject,
  RuleCitation,
  rulesObjects,
  speakingObject,
  SpeakingRulesObject,
} from "./rule-set.types.js";
import { STANDARD_MAJORITIES } from "./rule-set.rules.js";

@Resolver(() => RuleSet)
export class RuleSetResolver {
  @shareable
  @FieldResolver(() => QuorumRuleObject, { description: "How many delegations must be present for a quorum." })
  quorum(@Root() ruleSet: RuleSet): QuorumRuleObject {
    return new QuorumRuleObject(ruleSet.rules.quorum);
  }

  @shareable
  @FieldResolver(() => [BodyRulesObject], { description: "The rules for ballots, for each kind of round table." })
  bodies(@Root() ruleSet: RuleSet): BodyRulesObject[] {
    return rulesObjects(ruleSet.rules);
  }

  @shareable
  @FieldResolver(() => [MajorityRuleObject], {
    description:
      "The definitions of all majorities: the standard ones, and those that this rule set defines. `BodyRules.majorities` says which of them a round table may use.",
  })
  majorities(@Root() ruleSet: RuleSet): MajorityRuleObject[] {
    return [...STANDARD_MAJORITIES, ...ruleSet.rules.majorities].map((rule) => new MajorityRuleObject(rule));
  }

  @shareable
  @FieldResolver(() => RoundsRuleObject, {
    description: "Whether a question that was not adopted may be voted on again.",
  })
  rounds(@Root() ruleSet: RuleSet): RoundsRuleObject {
    return Object.assign(new RoundsRuleObject(), ruleSet.rules.rounds);
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description: "Whether a delegation may change its recorded vote while the ballot is open.",
  })
  allowsVoteChange(@Root() ruleSet: RuleSet): boolean {
    return ruleSet.rules.allowVoteChange;
  }

  @shareable
  @FieldResolver(() => VoteChangeLimit, { description: "Until when a vote may be changed." })
  changeUntil(@Root() ruleSet: RuleSet): string {
    return ruleSet.rules.changeUntil;
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether the head of a delegation may replace the vote that another member of the delegation cast, until the countdown starts.",
  })
  headMayOverride(@Root() ruleSet: RuleSet): boolean {
    return ruleSet.rules.headMayOverride;
  }

  @shareable
  @FieldResolver(() => [DelegateFunction], { description: "The functions in a delegation that may cast its vote." })
  mayCast(@Root() ruleSet: RuleSet): readonly string[] {
    return ruleSet.rules.mayCast;
  }

  @shareable
  @FieldResolver(() => Boolean, { description: "Whether the chair may admit a delegation to an open ballot." })
  allowsLateAdmission(@Root() ruleSet: RuleSet): boolean {
    return ruleSet.rules.lateAdmission;
  }

  @shareable
  @FieldResolver(() => Int, { description: "Length of the countdown before a ballot closes, in seconds." })
  lockSeconds(@Root() ruleSet: RuleSet): number {
    return ruleSet.rules.lockSeconds;
  }

  @shareable
  @FieldResolver(() => DisclosureRuleObject, { description: "When the tally of a secret ballot is published." })
  disclosure(@Root() ruleSet: RuleSet): DisclosureRuleObject {
    return Object.assign(new DisclosureRuleObject(), ruleSet.rules.disclosure);
  }

  @shareable
  @FieldResolver(() => Int, {
    description: "Number of sponsors that a recommendation needs before it can be proposed or voted on.",
  })
  minimumSponsors(@Root() ruleSet: RuleSet): number {
    return ruleSet.rules.texts.minimumSponsors;
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description: "Whether an amendment may be amended. An amendment to an amendment may not.",
  })
  allowsSubAmendments(@Root() ruleSet: RuleSet): boolean {
    return ruleSet.rules.texts.subAmendments;
  }

  @shareable
  @FieldResolver(() => SpeakingRulesObject, { description: "The rules for the speakers' list." })
  speaking(@Root() ruleSet: RuleSet): SpeakingRulesObject {
    return speakingObject(ruleSet.rules.speaking);
  }

  @shareable
  @FieldResolver(() => Locale, {
    nullable: true,
    description:
      "The language in whose alphabetical order delegations are listed, seated and called. Null if the rule set does not say: then it is English, or the first working language if English is none.",
  })
  alphabeticalOrder(@Root() { rules }: RuleSet): Locale | null {
    return Object.values(Locale).find((locale) => languageTag(locale) === rules.alphabeticalOrder) ?? null;
  }

  @shareable
  @FieldResolver(() => [RuleCitation], { description: "The sources of individual rules." })
  citations(@Root() ruleSet: RuleSet): RuleCitation[] {
    return Object.entries(ruleSet.rules.citations).flatMap(([topic, text]) =>
      text === undefined ? [] : [new RuleCitation(topic, text)],
    );
  }
}
