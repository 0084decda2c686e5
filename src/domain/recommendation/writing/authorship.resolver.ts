import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { participationById } from "../../conference/conference.loaders.js";
import { CHAIR_POSITION, Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { Recommendation } from "../recommendation.entity.js";
import type { RecommendationService } from "../recommendation.service.js";
import { DisownRecommendationInput } from "./authorship.inputs.js";

const DisownRecommendation = mutationResult(
  "disownRecommendation",
  "The record shows that the delegation has disowned the recommendation.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidState],
);

/** Who wrote a text, if it was not the delegation that proposes it. */
@Resolver(() => Recommendation)
export class AuthorshipResolver {
  constructor(private readonly recommendations: RecommendationService) {}

  @mutation(
    DisownRecommendation,
    "Says that a text which staff entered for the viewer's delegation is not its own. Until the vote on the text has begun, this ends its sponsorship, and withdraws the text if it has no other sponsor.",
  )
  async disownRecommendation(
    @input(DisownRecommendationInput) { recommendationId }: DisownRecommendationInput,
    @currentViewer viewer: Viewer,
  ) {
    const recommendation = await this.recommendations.disown(viewer, recommendationId);
    return DisownRecommendation.success({ recommendation });
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether the chair proposes it. Such a text needs no sponsors, and sponsors cannot accept amendments to it.",
  })
  async isChairsText(@Root() text: Recommendation, @Ctx() context: Context): Promise<boolean> {
    return (await context.load(delegationById, text.proposedById))!.position === CHAIR_POSITION;
  }

  @shareable
  @FieldResolver(() => Boolean, { description: "Whether staff typed it for a delegation that proposed it aloud." })
  isEnteredByStaff(@Root() text: Recommendation): boolean {
    return text.enteredForId !== null;
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description: "The name of the person who typed it for a delegation; null unless `isEnteredByStaff`.",
  })
  async enteredBy(@Root() text: Recommendation, @Ctx() context: Context): Promise<string | null> {
    return text.enteredForId && (await context.load(participationById, text.submittedById!))!.displayName;
  }

  @shareable
  @FieldResolver(() => Delegation, {
    nullable: true,
    description:
      "The delegation for which it was typed, also if another proposes it now; null unless `isEnteredByStaff`.",
  })
  async enteredFor(@Root() text: Recommendation, @Ctx() context: Context): Promise<Delegation | null> {
    return text.enteredForId === null ? null : context.load(delegationById, text.enteredForId);
  }
}
