import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { Recommendation } from "../../recommendation/recommendation.entity.js";
import { isSettled } from "./ballot-subject.js";
import { Ballot } from "../ballot.entity.js";
import { BallotState } from "../ballot.enums.js";
import { allBallotsOf, ballotsOf, decisionOf } from "../ballot.loaders.js";
import { maySeeDecision, roleForVotesIn } from "../ballot.policy.js";
import { Decision } from "../decisions/decision.entity.js";

@Resolver(() => Recommendation)
export class RecommendationBallotsResolver {
  @shareable
  @FieldResolver(() => [Ballot], {
    description:
      "Ballots on the recommendation, on its amendments and on motions about it, oldest first. `decision` has the result on the text.",
  })
  ballots(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<Ballot[]> {
    return context.load(allBallotsOf, recommendation.id);
  }

  @shareable
  @FieldResolver(() => Decision, {
    nullable: true,
    description:
      "The decision of the last ballot on the whole text, if that adopted or rejected it. Null before the close, while the viewer may not see it, after an annulment, and if a quorum or a consensus was missing. `ballots` has all decisions, also on amendments and motions.",
  })
  async decision(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<Decision | null> {
    const ballot = (await context.load(ballotsOf, recommendation.id)).findLast(({ amendmentId }) => !amendmentId);
    if (!ballot || ballot.state === BallotState.ANNULLED) return null;
    if (!maySeeDecision(await roleForVotesIn(context, ballot.roundTableId), ballot)) return null;
    const decision = await context.load(decisionOf, ballot.id);
    return decision && isSettled(ballot, decision.outcome) ? decision : null;
  }
}

@Resolver(() => Amendment)
export class AmendmentBallotsResolver {
  @shareable
  @FieldResolver(() => [Ballot], { description: "Ballots on the amendment, oldest first." })
  async ballots(@Root() amendment: Amendment, @Ctx() context: Context): Promise<Ballot[]> {
    const all = await context.load(ballotsOf, amendment.recommendationId);
    return all.filter(({ amendmentId }) => amendmentId === amendment.id);
  }
}
