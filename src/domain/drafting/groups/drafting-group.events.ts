import { Ctx, Field, ID, ObjectType } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { actorForEveryone } from "../../round-table/actor.policy.js";
import { RoundTableEvent, roundTableEvent } from "../../round-table/round-table-event.js";
import { DraftingGroup } from "./drafting-group.entity.js";
import { groupByRoundTable } from "./drafting-group.loaders.js";

/** The round table and its group each get one, about their own text. */
@ObjectType()
abstract class DraftingGroupEvent extends RoundTableEvent<{ recommendationId: string; groupId: string }> {
  @Field(() => ID, { description: "The id of the text at the round table of this event." })
  recommendationId(): string {
    return this.payload.recommendationId;
  }

  @Field(() => DraftingGroup, { description: "The group in its current state." })
  draftingGroup(@Ctx() context: Context): Promise<DraftingGroup> {
    return this.load(context, groupByRoundTable, this.payload.groupId);
  }
}

@roundTableEvent("DRAFTING_GROUP_FORMED", actorForEveryone, "The chair has given a text to a new drafting group.")
export class DraftingGroupFormedEvent extends DraftingGroupEvent {}

@roundTableEvent("DRAFTING_GROUP_RETURNED", actorForEveryone, "A drafting group has given its text back.")
export class DraftingGroupReturnedEvent extends DraftingGroupEvent {}
