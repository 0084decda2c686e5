import { Resolver } from "type-graphql";
import { InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import type { RecommendationService } from "./recommendation.service.js";
import { RemoveRecommendationInput } from "./removal.inputs.js";

const RemoveRecommendation = mutationResult(
  "removeRecommendation",
  "The recommendation was removed.",
  { agendaItem: [AgendaItem, "The agenda item under which it stood."] },
  [InvalidState],
);

@Resolver()
export class RemovalMutations {
  constructor(private readonly recommendations: RecommendationService) {}

  @mutation(
    RemoveRecommendation,
    "Hides a draft, proposed or withdrawn recommendation with its amendments and comments, and frees its place in the quotas. It stays in the database, unless the secretariat uses `eraseText`. Only the facilitator, a vice-chair or the secretariat may do this, and only if no ballot on it was opened. Cannot be undone.",
  )
  async removeRecommendation(
    @input(RemoveRecommendationInput) { recommendationId }: RemoveRecommendationInput,
    @currentViewer viewer: Viewer,
  ) {
    return RemoveRecommendation.success({ agendaItem: await this.recommendations.remove(viewer, recommendationId) });
  }
}
