import { Field } from "type-graphql";
import { actorForEveryone } from "../round-table/actor.policy.js";
import { roundTableEvent } from "../round-table/round-table-event.js";
import { StructureEvent } from "../structure/structure.events.js";

@roundTableEvent(
  "SPLIT_CHANGED",
  actorForEveryone,
  "The plenary has split by region, the regions have got another time, one of them was cancelled, or everybody is back. It is the last event of a split or a return. Query `Conference.myRoundTable` to learn where to go.",
)
export class SplitChangedEvent extends StructureEvent<{ isSplit: boolean; plenaryItemId: string }> {
  @Field(() => Boolean, { description: "Whether the regions are meeting after this event." })
  isSplit(): boolean {
    return this.payload.isSplit;
  }
}
