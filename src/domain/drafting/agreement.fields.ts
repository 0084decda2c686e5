import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { BallotMode, BallotState } from "../ballot/ballot.enums.js";
import { allBallotsOf } from "../ballot/ballot.loaders.js";
import { conferenceById, ruleSetById } from "../conference/conference.loaders.js";
import { rulesOf } from "../conference/rule-sets/rule-set.rules.js";
import { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { amendmentById, amendmentsOf } from "../recommendation/amendments/amendment.loaders.js";
import { Stance } from "../recommendation/amendments/positions/position.enums.js";
import { loadDelegationIds } from "../recommendation/amendments/positions/position.loaders.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { isEditable, isVotable } from "../recommendation/recommendation.rules.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { correctionsOf, isAgreement, isUntouched } from "./agreement.loaders.js";
import { isLastChange, lastChangedVersion, obstacleToAgreement } from "./agreement.rules.js";

@Resolver(() => Amendment)
export class AmendmentAgreementResolver {
  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether the chair can agree it without a vote: it is open, the rules allow consensus, nobody opposes it, no adopted amendment contradicts it, and no amendment to it is open. The quorum is checked only when the chair does so.",
  })
  async canBeAgreed(@Root() amendment: Amendment, @Ctx() context: Context): Promise<boolean> {
    if (amendment.settledAt !== null || !(await allowsConsensus(context, amendment.roundTableId))) return false;
    const all = await context.load(amendmentsOf, amendment.recommendationId);
    return obstacleToAgreement(amendment, all, await loadDelegationIds(context, amendment, Stance.OPPOSE)) === null;
  }
}

@Resolver(() => Ballot)
export class BallotAgreementResolver {
  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether `agreeAmendment` opened, closed and declared it in one step. It has the events of any ballot, but nobody could object in it.",
  })
  isAgreement(@Root() ballot: Ballot, @Ctx() context: Context): Promise<boolean> {
    return isAgreement(context, ballot);
  }
}

@Resolver(() => Recommendation)
export class RecommendationAgreementResolver {
  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether its proposer may still use `reviseRecommendation`: it is undecided, was not forwarded or merged here, and had no ballot except agreements that were undone.",
  })
  async canBeRevised(@Root() { id, state }: Recommendation, @Ctx() context: Context): Promise<boolean> {
    return (isEditable(state) || isVotable(state)) && context.load(isUntouched, id);
  }

  @shareable
  @FieldResolver(() => Ballot, {
    nullable: true,
    description:
      "The last agreement on the text, if only editorial corrections have changed the text since; otherwise null. `undoAgreement` annuls it, unless a later ballot was about the same paragraph.",
  })
  async undoableAgreement(@Root() text: Recommendation, @Ctx() context: Context): Promise<Ballot | null> {
    const ballots = isVotable(text.state) ? await context.load(allBallotsOf, text.id) : [];
    if (ballots.length === 0) return null;
    const changedVersion = lastChangedVersion(text.currentVersion, await context.load(correctionsOf, text.id));
    const recent = ballots.filter(
      ({ state, versionNumber }) => state === BallotState.DECLARED && versionNumber >= changedVersion - 1,
    );
    const areAgreements = await Promise.all(recent.map((ballot) => isAgreement(context, ballot)));
    const last = recent[areAgreements.lastIndexOf(true)];
    if (!last) return null;
    const amendment = (await context.load(amendmentById, last.amendmentId!))!;
    return isLastChange(last, amendment, changedVersion) ? last : null;
  }
}

async function allowsConsensus(context: Context, roundTableId: string): Promise<boolean> {
  const { conferenceId, kind } = (await context.load(roundTableById, roundTableId))!;
  const { ruleSetId } = (await context.load(conferenceById, conferenceId))!;
  const { rules } = (await context.load(ruleSetById, ruleSetId))!;
  return rulesOf(rules, kind).modes.includes(BallotMode.CONSENSUS);
}
