import { Ctx, Field, ID, Int, ObjectType } from "type-graphql";
import type { NoPayload, Payload } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { Locale } from "../../platform/graphql/locale.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { actorForEveryone } from "../round-table/actor.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { agendaItemById } from "../round-table/round-table.loaders.js";
import { Recommendation } from "./recommendation.entity.js";
import { recommendationById, versionsOf } from "./recommendation.loaders.js";

@eventInterface(
  "An event about a recommendation. Its amendments, comments and ballots have events of their own, and so has its removal.",
)
export abstract class RecommendationEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { recommendationId: string } & More
> {
  @Field(() => Recommendation, { description: "The recommendation in its current state." })
  recommendation(@Ctx() context: Context): Promise<Recommendation> {
    return this.load(context, recommendationById, this.payload.recommendationId);
  }
}

@ObjectType()
abstract class VersionEvent<More extends Payload = NoPayload> extends RecommendationEvent<{ version: number } & More> {
  @Field(() => Int, { description: "Number of the version that the event refers to." })
  version(): number {
    return this.payload.version;
  }
}

@ObjectType()
abstract class SponsorEvent extends RecommendationEvent<{ delegationId: string }> {
  @Field(() => Delegation, { description: "The delegation." })
  delegation(@Ctx() context: Context): Promise<Delegation> {
    return this.load(context, delegationById, this.payload.delegationId);
  }
}

@roundTableEvent("RECOMMENDATION_DRAFTED", actorForEveryone, "A recommendation was saved as a draft.")
export class RecommendationDraftedEvent extends RecommendationEvent {}

@roundTableEvent("RECOMMENDATION_PROPOSED", actorForEveryone, "A recommendation was proposed.")
export class RecommendationProposedEvent extends RecommendationEvent {}

@roundTableEvent("RECOMMENDATION_REVISED", actorForEveryone, "A recommendation has a new version.")
export class RecommendationRevisedEvent extends VersionEvent {
  @Field(() => Boolean, {
    description:
      "Whether the title differs from that of the previous version. If not, its translations are unchanged too.",
  })
  async hasNewTitle(@Ctx() context: Context): Promise<boolean> {
    const { recommendationId, version } = this.payload;
    const versions = await context.load(versionsOf, recommendationId);
    const titleOf = (wanted: number): string | undefined => versions.find(({ number }) => number === wanted)?.title;
    return titleOf(version) !== titleOf(version - 1);
  }
}

@roundTableEvent("REFERENCES_CORRECTED", actorForEveryone, "The chair corrected the numbers of references in a text.")
export class ReferencesCorrectedEvent extends VersionEvent {}

@roundTableEvent("RECOMMENDATION_WITHDRAWN", actorForEveryone, "A recommendation was withdrawn.")
export class RecommendationWithdrawnEvent extends RecommendationEvent {}

@roundTableEvent(
  "RECOMMENDATION_DISOWNED",
  actorForEveryone,
  "A delegation disowned a text that staff had entered for it.",
)
export class RecommendationDisownedEvent extends SponsorEvent {}

@roundTableEvent("RECOMMENDATION_REMOVED", actorForEveryone, "The chair removed a recommendation. Stop showing it.")
export class RecommendationRemovedEvent extends RoundTableEvent<{ recommendationId: string; agendaItemId: string }> {
  @Field(() => ID, { description: "The id of the recommendation." })
  recommendationId(): string {
    return this.payload.recommendationId;
  }

  @Field(() => AgendaItem, { description: "The agenda item under which it stood." })
  agendaItem(@Ctx() context: Context): Promise<AgendaItem> {
    return this.load(context, agendaItemById, this.payload.agendaItemId);
  }
}

@roundTableEvent("RECOMMENDATION_TAKEN_UP", actorForEveryone, "A delegation took up a withdrawn recommendation again.")
export class RecommendationTakenUpEvent extends RecommendationEvent {}

@roundTableEvent("RECOMMENDATION_SPONSORED", actorForEveryone, "A delegation joined the sponsors of a recommendation.")
export class RecommendationSponsoredEvent extends SponsorEvent {}

@roundTableEvent("SPONSORSHIP_WITHDRAWN", actorForEveryone, "A delegation no longer sponsors a recommendation.")
export class SponsorshipWithdrawnEvent extends SponsorEvent {}

@roundTableEvent("TRANSLATION_FILED", actorForEveryone, "A translation of a recommendation was filed.")
export class TranslationFiledEvent extends VersionEvent<{ locale: Locale; conformed: boolean }> {
  @Field(() => Locale, { description: "Language of the translation." })
  locale(): Locale {
    return this.payload.locale;
  }

  @Field(() => Boolean, {
    description: "True if the translation was filed as conformed, false if it was filed as a draft.",
  })
  isConformed(): boolean {
    return this.payload.conformed;
  }
}
