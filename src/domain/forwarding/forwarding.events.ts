import { Ctx, Field, ID } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { actorForEveryone, actorForNobody } from "../round-table/actor.policy.js";
import { roundTableEvent } from "../round-table/round-table-event.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { RecommendationEvent } from "../recommendation/recommendation.events.js";
import { recommendationById } from "../recommendation/recommendation.loaders.js";

@roundTableEvent(
  "RECOMMENDATION_FORWARDED",
  actorForEveryone,
  "A recommendation that this round table adopted was forwarded to the plenary.",
)
export class RecommendationForwardedEvent extends RecommendationEvent {}

@roundTableEvent(
  "RECOMMENDATION_RECEIVED",
  actorForNobody,
  "The plenary received a recommendation from another round table. `recommendation` is the plenary's copy.",
)
export class RecommendationReceivedEvent extends RecommendationEvent {}

@roundTableEvent("RECOMMENDATION_MOVED", actorForEveryone, "The chair moved a recommendation to another agenda item.")
export class RecommendationMovedEvent extends RecommendationEvent<{ agendaItemId: string; previousItemId: string }> {
  @Field(() => ID, { description: "The id of the agenda item to which it was moved." })
  newAgendaItemId(): string {
    return this.payload.agendaItemId;
  }

  @Field(() => ID, { description: "The id of the agenda item under which it stood." })
  previousAgendaItemId(): string {
    return this.payload.previousItemId;
  }
}

@roundTableEvent(
  "RECOMMENDATIONS_MERGED",
  actorForEveryone,
  "Several recommendations were merged. `recommendation` is the new one.",
)
export class RecommendationsMergedEvent extends RecommendationEvent<{ sourceIds: readonly string[] }> {
  @Field(() => [Recommendation], { description: "The merged recommendations in their current state." })
  sources(@Ctx() context: Context): Promise<Recommendation[]> {
    const ids = this.payload.sourceIds;
    return Promise.all(ids.map(async (id) => (await context.load(recommendationById, id))!));
  }
}
