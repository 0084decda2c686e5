import { Field, Int } from "type-graphql";
import { RecommendationEvent } from "../../recommendation/recommendation.events.js";
import { actorForEveryone } from "../../round-table/actor.policy.js";
import { roundTableEvent } from "../../round-table/round-table-event.js";

@roundTableEvent("TEXT_CORRECTED", actorForEveryone, "Staff have made an editorial correction in a text.")
export class TextCorrectedEvent extends RecommendationEvent<{ version: number }> {
  @Field(() => Int, { description: "The `EditorialCorrection.version`." })
  version(): number {
    return this.payload.version;
  }
}

@roundTableEvent("TEXT_CORRECTION_UNDONE", actorForEveryone, "Staff have undone an editorial correction.")
export class TextCorrectionUndoneEvent extends RecommendationEvent<{ version: number }> {
  @Field(() => Int, { description: "The `EditorialCorrection.version`. The next version has the earlier words." })
  version(): number {
    return this.payload.version;
  }
}
