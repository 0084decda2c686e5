import { Field, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import type { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import type { SpeakersListSettings } from "./speakers-queue.js";
import { SpeakingPolicy } from "./speakers-list.enums.js";

@ObjectType("SpeakersList", {
  description: "The speakers' list of an agenda item: its rules and the delegations that request the floor.",
})
@guard(inherited)
@shareable
export class SpeakersListObject {
  readonly item: AgendaItem;

  @Field(() => Boolean, {
    description:
      "Whether delegations can request the floor for statements and questions. Other kinds do not need an open list.",
  })
  isOpen: boolean;

  @Field(() => Int, {
    nullable: true,
    description: "Time limit for a statement or question in seconds; null if there is no limit.",
  })
  seconds: number | null;

  @Field(() => SpeakingPolicy, { description: "The rule for the order of the list." })
  policy: SpeakingPolicy;

  @Field(() => Boolean, { description: "Whether observer delegations are called after all member delegations." })
  observersLast: boolean;

  constructor(item: AgendaItem, settings: SpeakersListSettings) {
    this.item = item;
    this.isOpen = settings.isOpen;
    this.seconds = settings.seconds;
    this.policy = settings.policy;
    this.observersLast = settings.observersLast;
  }
}
