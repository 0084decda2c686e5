import { Ctx, Field } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { RecommendationEvent } from "../recommendation/recommendation.events.js";
import { actorForNobody, actorForStaff } from "../round-table/actor.policy.js";
import { roundTableEvent } from "../round-table/round-table-event.js";
import { corrigendumById } from "./corrigendum.loaders.js";
import { Corrigendum } from "./corrigendum.types.js";

@roundTableEvent(
  "CORRIGENDUM_PROPOSED",
  actorForStaff,
  "A person proposed a corrigendum. Staff can read it in `recommendation.proposedCorrigenda`.",
)
export class CorrigendumProposedEvent extends RecommendationEvent<{ corrigendumId: string }> {}

@roundTableEvent("CORRIGENDUM_WITHDRAWN", actorForStaff, "A proposed corrigendum was withdrawn, declined or lapsed.")
export class CorrigendumWithdrawnEvent extends RecommendationEvent<{ corrigendumId: string }> {}

// One that has followed its text was confirmed at another round table.
@roundTableEvent("CORRIGENDUM_ISSUED", actorForNobody, "An adopted text has a new corrigendum.", { isSigned: true })
export class CorrigendumIssuedEvent extends RecommendationEvent<{ corrigendumId: string }> {
  @Field(() => Corrigendum, { description: "The corrigendum." })
  corrigendum(@Ctx() context: Context): Promise<Corrigendum> {
    return this.load(context, corrigendumById, this.payload.corrigendumId);
  }
}

@roundTableEvent(
  "CORRIGENDUM_OF_ORIGIN_ISSUED",
  actorForNobody,
  "A text from which this one was forwarded or merged has a new corrigendum. `recommendation.originCorrigenda` says whether it is missing here.",
)
export class CorrigendumOfOriginIssuedEvent extends RecommendationEvent<{ corrigendumId: string }> {}
