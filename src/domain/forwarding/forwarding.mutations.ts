import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { ForwardRecommendationInput, MergeRecommendationsInput, MoveRecommendationInput } from "./forwarding.inputs.js";
import type { ForwardingService } from "./forwarding.service.js";
import type { MergeService } from "./merge.service.js";
import type { MoveService } from "./move.service.js";

const ForwardRecommendation = mutationResult(
  "forwardRecommendation",
  "The recommendation was forwarded to the plenary.",
  {
    recommendation: [Recommendation, "The recommendation that was forwarded."],
    forwarded: [
      Recommendation,
      "The copy in the plenary; null if the viewer is not admitted to the plenary.",
      "nullable",
    ],
  },
  [InvalidInput, InvalidState],
);

const MoveRecommendation = mutationResult(
  "moveRecommendation",
  "The recommendation stands under the agenda item.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidState],
);

const MergeRecommendations = mutationResult(
  "mergeRecommendations",
  "The recommendations were merged.",
  { recommendation: [Recommendation, "The new recommendation. Its `origins` are the merged recommendations."] },
  [InvalidInput, InvalidState, StaleVersion],
);

/** Mutations that forward recommendations to the plenary, merge them there, and move them to another agenda item. */
@Resolver()
export class ForwardingMutations {
  constructor(
    private readonly forwarding: ForwardingService,
    private readonly merges: MergeService,
    private readonly moves: MoveService,
  ) {}

  @mutation(
    ForwardRecommendation,
    "Forwards an adopted recommendation to the plenary, as a copy with the same sponsors and translations. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async forwardRecommendation(
    @input(ForwardRecommendationInput) input: ForwardRecommendationInput,
    @currentViewer viewer: Viewer,
  ) {
    return ForwardRecommendation.success(await this.forwarding.forward(viewer, input));
  }

  @mutation(
    MoveRecommendation,
    "Moves an undecided recommendation to another agenda item of its round table, with its symbol, amendments, comments and earlier ballots. If it is the round table's `focus`, that ends. The summary record notes the move under both items. Only the facilitator, a vice-chair or the secretariat may do this, and not from the opening of a ballot on it until its decision is declared.",
  )
  async moveRecommendation(
    @input(MoveRecommendationInput) input: MoveRecommendationInput,
    @currentViewer viewer: Viewer,
  ) {
    return MoveRecommendation.success({ recommendation: await this.moves.move(viewer, input) });
  }

  @mutation(
    MergeRecommendations,
    "Merges several recommendations of the plenary into a new one. The origin of each paragraph stays visible. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async mergeRecommendations(
    @input(MergeRecommendationsInput) input: MergeRecommendationsInput,
    @currentViewer viewer: Viewer,
  ) {
    return MergeRecommendations.success({ recommendation: await this.merges.merge(viewer, input) });
  }
}
