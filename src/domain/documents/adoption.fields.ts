import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { BallotMode } from "../ballot/ballot.enums.js";
import { ballotsOf } from "../ballot/ballot.loaders.js";
import { ConclusionsItem } from "../conclusions/conclusions.types.js";

@Resolver(() => ConclusionsItem)
export class ConclusionsItemAdoptionResolver {
  @shareable
  @FieldResolver(() => BallotMode, {
    nullable: true,
    description:
      "How the plenary adopted it; null if no ballot was recorded, as in an imported conference. No hash of the conclusions covers it. The numbers are in `recommendation.decision`.",
  })
  async adoptionMode(@Root() item: ConclusionsItem, @Ctx() context: Context): Promise<BallotMode | null> {
    const ballots = await context.load(ballotsOf, item.recommendationId);
    return ballots.findLast(({ amendmentId }) => amendmentId === null)?.mode ?? null;
  }
}
