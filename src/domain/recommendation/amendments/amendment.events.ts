import { Ctx, Field } from "type-graphql";
import type { NoPayload, Payload } from "../../../event-log/declared-event.js";
import type { Context } from "../../../platform/graphql/context.js";
import { Locale } from "../../../platform/graphql/locale.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { actorForEveryone, actorForStaff } from "../../round-table/actor.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../../round-table/round-table-event.js";
import { Amendment } from "./amendment.entity.js";
import { amendmentById } from "./amendment.loaders.js";

@eventInterface("An event about an amendment.")
abstract class AmendmentEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { amendmentId: string; recommendationId: string } & More
> {
  @Field(() => Amendment, { description: "The amendment in its current state." })
  amendment(@Ctx() context: Context): Promise<Amendment> {
    return this.load(context, amendmentById, this.payload.amendmentId);
  }
}

@roundTableEvent("AMENDMENT_PROPOSED", actorForEveryone, "An amendment was proposed.")
export class AmendmentProposedEvent extends AmendmentEvent<{ onBehalfOfId?: string }> {}

@roundTableEvent(
  "AMENDMENT_DISOWNED",
  actorForEveryone,
  "A delegation said that it did not propose an amendment that staff entered for it.",
)
export class AmendmentDisownedEvent extends AmendmentEvent {}

@roundTableEvent("AMENDMENT_RULED", actorForEveryone, "The chair ruled on an amendment.", { freeText: ["grounds"] })
export class AmendmentRuledEvent extends AmendmentEvent<{ inOrder: boolean; grounds: string | null }> {
  @Field(() => Boolean, { description: "Whether the amendment is in order, so that it can be considered." })
  isInOrder(): boolean {
    return this.payload.inOrder;
  }

  @Field(() => String, { nullable: true, description: "The grounds of the ruling; null if none were given." })
  grounds(): string | null {
    return this.payload.grounds;
  }
}

@roundTableEvent("AMENDMENT_ACCEPTED", actorForEveryone, "A sponsor accepted an amendment.")
export class AmendmentAcceptedEvent extends AmendmentEvent<{ delegationId: string; complete: boolean }> {
  @Field(() => Delegation, { description: "The delegation that accepted it." })
  delegation(@Ctx() context: Context): Promise<Delegation> {
    return this.load(context, delegationById, this.payload.delegationId);
  }

  @Field(() => Boolean, {
    description: "Whether all sponsors have now accepted the amendment. If so, it is part of the text.",
  })
  isAcceptedByAll(): boolean {
    return this.payload.complete;
  }
}

@roundTableEvent("AMENDMENT_ADOPTED", actorForEveryone, "An amendment was adopted by vote and is part of the text.")
export class AmendmentAdoptedEvent extends AmendmentEvent {}

@roundTableEvent("AMENDMENT_REJECTED", actorForEveryone, "An amendment was rejected by vote.")
export class AmendmentRejectedEvent extends AmendmentEvent {}

@roundTableEvent(
  "AMENDMENT_LAPSED",
  actorForEveryone,
  "An amendment lapsed; there is nothing left to decide about it.",
  { freeText: ["reason"] },
)
export class AmendmentLapsedEvent extends AmendmentEvent<{ reason: string }> {
  @Field(() => String, { description: "The reason." })
  reason(): string {
    return this.payload.reason;
  }
}

@roundTableEvent("AMENDMENT_WITHDRAWN", actorForEveryone, "An amendment was withdrawn.")
export class AmendmentWithdrawnEvent extends AmendmentEvent {}

@roundTableEvent(
  "AMENDMENT_CORRECTED",
  actorForEveryone,
  "An amendment was replaced by its correction. The events of the withdrawal and of the proposal come before this one.",
)
export class AmendmentCorrectedEvent extends AmendmentEvent<{ replacementId: string; isReworded: boolean }> {
  @Field(() => Amendment, { description: "The new amendment in its current state." })
  replacement(@Ctx() context: Context): Promise<Amendment> {
    return this.load(context, amendmentById, this.payload.replacementId);
  }
}

@roundTableEvent("AMENDMENT_ERASED", actorForStaff, "The secretariat erased the words of an amendment.")
export class AmendmentErasedEvent extends AmendmentEvent {}

@roundTableEvent(
  "AMENDMENT_REDUCED",
  actorForEveryone,
  "The chair limited an amendment to the changes that no adopted amendment contradicts.",
)
export class AmendmentReducedEvent extends AmendmentEvent {}

@roundTableEvent(
  "AMENDMENT_ALTERNATIVES_RULED",
  actorForEveryone,
  "The chair ruled whether two amendments are alternatives.",
)
export class AmendmentAlternativesRuledEvent extends AmendmentEvent<{
  alternativeId: string;
  areAlternatives: boolean;
}> {
  @Field(() => Amendment, { description: "The other amendment in its current state." })
  alternative(@Ctx() context: Context): Promise<Amendment> {
    return this.load(context, amendmentById, this.payload.alternativeId);
  }

  @Field(() => Boolean, { description: "Whether they are alternatives, so that adopting one contradicts the other." })
  areAlternatives(): boolean {
    return this.payload.areAlternatives;
  }
}

@roundTableEvent(
  "AMENDMENT_REOPENED",
  actorForEveryone,
  "An adoption was annulled, and this amendment is as it was before.",
)
export class AmendmentReopenedEvent extends AmendmentEvent {}

@roundTableEvent("AMENDMENT_TRANSLATED", actorForEveryone, "A translation of an amendment was filed.")
export class AmendmentTranslatedEvent extends AmendmentEvent<{ locale: Locale }> {
  @Field(() => Locale, { description: "The language of the translation." })
  locale(): Locale {
    return this.payload.locale;
  }
}

/** Returns what the payload of every event of an amendment has. */
export function idsOf({ id, recommendationId }: Amendment): AmendmentEvent["payload"] {
  return { amendmentId: id, recommendationId };
}
