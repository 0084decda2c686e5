import { Field } from "type-graphql";
import type { NoPayload } from "../../event-log/declared-event.js";
import { actorForEveryone } from "../round-table/actor.policy.js";
import { RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { StructureEvent } from "../structure/structure.events.js";

@roundTableEvent(
  "SPLIT_CHANGED",
  actorForEveryone,
  "The plenary has split by region, the regions have got another time or question, one of them has begun or was cancelled, or everybody is back. It is the last event of a split or a return. Query `Conference.myRoundTable` to learn where to go.",
)
export class SplitChangedEvent extends StructureEvent<{ isSplit: boolean; plenaryItemId: string }> {
  @Field(() => Boolean, { description: "Whether the regions are meeting after this event." })
  isSplit(): boolean {
    return this.payload.isSplit;
  }
}

@roundTableEvent("CHAIR_CALL_CHANGED", actorForEveryone, "`RoundTable.chairCalls` has changed.")
export class ChairCallChangedEvent extends RoundTableEvent<NoPayload> {}
