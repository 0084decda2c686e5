import { Arg, Ctx, FieldResolver, ID, Int, Query, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { guard, type Policy, signedIn } from "../../platform/graphql/policy.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { shareableFor } from "../../platform/graphql/read-plan.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { amendmentById } from "../recommendation/amendments/amendment.loaders.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { RuleSet } from "../conference/rule-sets/rule-set.entity.js";
import { QuorumMeasure } from "../conference/rule-sets/rule-set.enums.js";
import { DelegateFunction } from "../conference/delegations/delegate.enums.js";
import { delegateById, delegationById } from "../conference/delegations/delegation.loaders.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { recommendationById } from "../recommendation/recommendation.loaders.js";
import { admissionOf, attributesAt, viewerRoleIn } from "../round-table/admission.policy.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { Ballot } from "./ballot.entity.js";
import { ballotById, ballotsOf, countsIn, decisionOf, ownVote, voteJustCast, votesOf } from "./ballot.loaders.js";
import * as policy from "./ballot.policy.js";
import { shownExplanation, shownOutcome } from "./outcome.rules.js";
import { provenRoll } from "./eligible-delegation.loaders.js";
import { DecisionProofObject } from "./proof.types.js";
import { proofObject, tallyOf } from "./proof.js";
import { ruleSetById } from "../conference/conference.loaders.js";
import { MajorityRuleObject } from "../conference/rule-sets/rule-set.types.js";
import { majorityNamed } from "../conference/rule-sets/rule-set.rules.js";
import { nameOf } from "./ballot-terms.js";
import { allowsAnotherRound } from "./rounds.js";
import { TallyObject, TurnoutObject } from "./ballot.types.js";
import { BallotMode, BallotState, Outcome } from "./ballot.enums.js";
import { Decision } from "./decisions/decision.entity.js";
import { Vote } from "./votes/vote.entity.js";

/** The result differs between delegations, so it must not be shared by several subscribers. */
const ofOwnDelegation: Policy<Ballot> = {
  name: "maySeeOwnVote",
  check: async (context, ballot) =>
    voteJustCast(ballot) !== undefined || policy.maySeeOwnVote(await admissionOf(context, ballot.roundTableId), ballot),
  otherwise: "null",
};

@Resolver(() => Ballot)
export class BallotResolver {
  @guard(signedIn)
  @shareableFor(async (context, id) => {
    const found = await context.load(ballotById, id);
    return found && attributesAt(context, found.roundTableId);
  })
  @Query(() => Ballot, {
    nullable: true,
    description: "One ballot; null if it does not exist or the viewer is not admitted to its round table.",
  })
  async ballot(
    @Arg("id", () => ID, { description: "Identifier." }) id: string,
    @Ctx() context: Context,
  ): Promise<Ballot | null> {
    const found = isUuid(id) ? await context.load(ballotById, id.toLowerCase()) : null;
    return found && (await viewerRoleIn(context, found.roundTableId)) ? found : null;
  }

  @shareable
  @FieldResolver(() => String, {
    description:
      "The question that is read out, in the given language, or in its original language if there is no translation. The proof of the decision covers the original.",
  })
  question(
    @Root() ballot: Ballot,
    @Arg("locale", () => Locale, { nullable: true, description: "The language; the original language if omitted." })
    locale: Locale | null,
  ): string {
    return textIn(locale, ballot.question, ballot.questionTranslations);
  }

  @shareable
  @FieldResolver(() => RoundTable, { description: "The round table that votes." })
  async roundTable(@Root() ballot: Ballot, @Ctx() context: Context): Promise<RoundTable> {
    return (await context.load(roundTableById, ballot.roundTableId))!;
  }

  @shareable
  @FieldResolver(() => Recommendation, {
    description: "The recommendation that is voted on, or whose amendment is voted on.",
  })
  async recommendation(@Root() ballot: Ballot, @Ctx() context: Context): Promise<Recommendation> {
    return (await context.load(recommendationById, ballot.recommendationId))!;
  }

  @shareable
  @FieldResolver(() => Amendment, {
    nullable: true,
    description:
      "The amendment that is voted on; null if the ballot is on the whole text, or if it was reached through a motion.",
  })
  amendment(@Root() ballot: Ballot, @Ctx() context: Context): Promise<Amendment | null> | null {
    return ballot.amendmentId === null ? null : context.load(amendmentById, ballot.amendmentId);
  }

  @shareable
  @FieldResolver(() => Int, { description: "The version number of the text that is voted on." })
  version(@Root() ballot: Ballot): number {
    return ballot.versionNumber;
  }

  @shareable
  @FieldResolver(() => RuleSet, {
    description: "The rules that apply to it: those of the conference when the first round on its question was opened.",
  })
  async ruleSet(@Root() ballot: Ballot, @Ctx() context: Context): Promise<RuleSet> {
    return (await context.load(ruleSetById, ballot.ruleSetId))!;
  }

  @shareable
  @FieldResolver(() => MajorityRuleObject, {
    nullable: true,
    description: "The majority as the rule set defines it; null for a consensus, which has no votes.",
  })
  async majorityRule(@Root() ballot: Ballot, @Ctx() context: Context): Promise<MajorityRuleObject | null> {
    if (ballot.mode === BallotMode.CONSENSUS) return null;
    const { rules } = (await context.load(ruleSetById, ballot.ruleSetId))!;
    return new MajorityRuleObject(majorityNamed(rules, nameOf(ballot)));
  }

  @shareable
  @FieldResolver(() => Ballot, {
    nullable: true,
    description: "The ballot of the round before, which did not adopt the question; null in the first round.",
  })
  previousRound(@Root() ballot: Ballot, @Ctx() context: Context): Promise<Ballot | null> | null {
    return ballot.previousRoundId === null ? null : context.load(ballotById, ballot.previousRoundId);
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether the chair may open another ballot on the same question, because the rule set allows it after a tie or a missed majority. False until the decision is declared, and after the next round has been opened. A motion has one round.",
  })
  async allowsAnotherRound(@Root() ballot: Ballot, @Ctx() context: Context): Promise<boolean> {
    const [ruleSet, decision] = await Promise.all([
      context.load(ruleSetById, ballot.ruleSetId),
      context.load(decisionOf, ballot.id),
    ]);
    if (!decision || ballot.motionId !== null || !allowsAnotherRound(ruleSet!.rules.rounds, ballot, decision))
      return false;
    const all = await context.load(ballotsOf, ballot.recommendationId);
    return !all.some(({ previousRoundId }) => previousRoundId === ballot.id);
  }

  @shareable
  @FieldResolver(() => TurnoutObject, { description: "How many delegations may vote, are present and have voted." })
  async turnout(@Root() ballot: Ballot, @Ctx() context: Context): Promise<TurnoutObject> {
    return (await countsIn(context, ballot)).turnout;
  }

  @guard(policy.visibleTo("maySeeTally", policy.maySeeTally))
  @shareable
  @FieldResolver(() => TallyObject, {
    nullable: true,
    description:
      "The numbers of votes; null while the viewer may not see them, and if the counts of a secret ballot are withheld.",
  })
  async tally(@Root() ballot: Ballot, @Ctx() context: Context): Promise<TallyObject | null> {
    if (ballot.mode !== BallotMode.SECRET) return (await countsIn(context, ballot)).tally;
    const decision = await context.load(decisionOf, ballot.id);
    return decision && tallyOf(decision);
  }

  @guard(policy.visibleTo("maySeeVotes", policy.maySeeVotes))
  @shareable
  @FieldResolver(() => [Vote], {
    nullable: true,
    description:
      "The vote of each delegation, in the order of `Conference.delegations`; null while the viewer may not see the votes.",
  })
  votes(@Root() ballot: Ballot, @Ctx() context: Context): Promise<Vote[]> {
    return context.load(votesOf, ballot.id);
  }

  @guard(policy.visibleTo("maySeeDecision", policy.maySeeDecision))
  @shareable
  @FieldResolver(() => Decision, {
    nullable: true,
    description: "The decision and its explanation; null before the close and while the viewer may not see it.",
  })
  decision(@Root() ballot: Ballot, @Ctx() context: Context): Promise<Decision | null> {
    return context.load(decisionOf, ballot.id);
  }

  @guard(ofOwnDelegation)
  @FieldResolver(() => Vote, {
    nullable: true,
    description:
      "The vote of the viewer's own delegation; null if the delegation has not voted, if the viewer has no delegation at the round table, and for secret ballots.",
  })
  async myVote(@Root() ballot: Ballot, @Ctx() context: Context): Promise<Vote | null> {
    return voteJustCast(ballot) ?? ownVote(context, ballot);
  }

  @guard(ofOwnDelegation)
  @FieldResolver(() => Boolean, {
    nullable: true,
    description:
      "Whether the present head of the delegation cast `myVote`, so that nobody else can change it; null if `myVote` is null.",
  })
  async isMyVoteByHead(@Root() ballot: Ballot, @Ctx() context: Context): Promise<boolean | null> {
    const vote = await this.myVote(ballot, context);
    return vote && (await context.load(delegateById, vote.delegateId))?.function === DelegateFunction.HEAD;
  }
}

@Resolver(() => Decision)
export class DecisionResolver {
  @shareable
  @FieldResolver(() => Outcome, {
    description: "The outcome, computed by the server. It becomes ANNULLED when the ballot is declared void.",
  })
  async outcome(@Root() decision: Decision, @Ctx() context: Context): Promise<Outcome> {
    const ballot = await context.load(ballotById, decision.ballotId);
    return ballot?.state === BallotState.ANNULLED ? Outcome.ANNULLED : shownOutcome(decision);
  }

  @shareable
  @FieldResolver(() => String, { description: "An explanation of the decision in one or two sentences (English)." })
  explanation(@Root() decision: Decision): string {
    return shownExplanation(decision);
  }

  @shareable
  @FieldResolver(() => TallyObject, {
    nullable: true,
    description: "The counted votes; null if the counts of a secret ballot are withheld. All are 0 for a consensus.",
  })
  tally(@Root() decision: Decision): TallyObject | null {
    return tallyOf(decision);
  }

  @shareable
  @FieldResolver(() => Int, { description: "The number of delegations from which the quorum is calculated." })
  quorumBase(@Root() decision: Decision): number {
    return decision.quorumBase ?? decision.members;
  }

  @shareable
  @FieldResolver(() => QuorumMeasure, { description: "What was compared with the quorum." })
  async quorumMeasure(@Root() decision: Decision, @Ctx() context: Context): Promise<string> {
    const ballot = (await context.load(ballotById, decision.ballotId))!;
    const { rules } = (await context.load(ruleSetById, ballot.ruleSetId))!;
    return ballot.mode === BallotMode.CONSENSUS ? "PRESENCE" : rules.quorum.measure;
  }

  @shareable
  @FieldResolver(() => Int, {
    nullable: true,
    description:
      "The number that was compared with the quorum: delegations present, or votes. Null if it would reveal withheld counts of a secret ballot.",
  })
  async quorumCount(@Root() decision: Decision, @Ctx() context: Context): Promise<number | null> {
    const measure = await this.quorumMeasure(decision, context);
    const { presentAtClose, papers } = decision;
    if (measure === "PRESENCE") return presentAtClose;
    if (measure === "CAST_WITH_ABSTENTIONS" && papers !== null) return papers;
    const tally = tallyOf(decision);
    return tally && tally.for + tally.against + (measure === "CAST" ? 0 : tally.abstain);
  }

  @shareable
  @FieldResolver(() => DecisionProofObject, {
    nullable: true,
    description:
      "All values that the decision is based on, so that anyone can check it; null while the viewer may not see the votes.",
  })
  async proof(@Root() decision: Decision, @Ctx() context: Context): Promise<DecisionProofObject | null> {
    const ballot = (await context.load(ballotById, decision.ballotId))!;
    if (!policy.maySeeProof(await policy.roleForVotesIn(context, ballot.roundTableId), ballot)) return null;
    const ruleSet = (await context.load(ruleSetById, ballot.ruleSetId))!;
    return proofObject(ballot, decision, ruleSet, await context.load(provenRoll, ballot.id));
  }
}

@Resolver(() => Vote)
export class VoteResolver {
  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation that voted." })
  async delegation(@Root() vote: Vote, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, vote.delegationId))!;
  }
}
