import { Field, ID, ObjectType } from "type-graphql";
import type { NoPayload, Payload } from "../../event-log/declared-event.js";
import { actorForEveryone } from "../round-table/actor.policy.js";
import { RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";

@ObjectType()
abstract class DraftingEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { recommendationId: string } & More
> {
  @Field(() => ID, { description: "The id of the text." })
  recommendationId(): string {
    return this.payload.recommendationId;
  }
}

@roundTableEvent("PARAGRAPH_FOCUSED", actorForEveryone, "The chair has put a text or a paragraph on all screens.")
export class ParagraphFocusedEvent extends DraftingEvent<{ paragraphId: string | null }> {
  @Field(() => ID, { nullable: true, description: "The paragraph; null for the text as a whole." })
  paragraphId(): string | null {
    return this.payload.paragraphId;
  }
}

@roundTableEvent("FOCUS_ENDED", actorForEveryone, "The chair has taken a text off the screens.")
export class FocusEndedEvent extends DraftingEvent {}

@roundTableEvent("PARAGRAPH_MARKED", actorForEveryone, "The chair has marked a paragraph as agreed, or reopened it.")
export class ParagraphMarkedEvent extends DraftingEvent<{ paragraphId: string; isAgreed: boolean; version: number }> {
  @Field(() => ID, { description: "The paragraph." })
  markedParagraphId(): string {
    return this.payload.paragraphId;
  }

  @Field(() => Boolean, { description: "Whether it is agreed now." })
  isAgreed(): boolean {
    return this.payload.isAgreed;
  }
}
