import { Ctx, Field } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { actorForEveryone, actorForNobody } from "../../round-table/actor.policy.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { RoundTableEvent, roundTableEvent } from "../../round-table/round-table-event.js";
import { agendaItemById } from "../../round-table/round-table.loaders.js";
import { loadPriorityTable } from "./priority-table.loaders.js";
import { PriorityTable } from "./priority-table.types.js";

/** The payload says what has changed, for the audit trail. The actor can be the chair of another round table. */
@roundTableEvent(
  "PRIORITY_TABLE_CHANGED",
  actorForNobody,
  "A round table has reported to the plenary, or the secretariat has arranged the rows of the table.",
  { freeText: ["title"] },
)
export class PriorityTableChangedEvent extends RoundTableEvent<{
  change: "REPORT" | "ROW_CREATED" | "ROW_RENAMED" | "ROW_DELETED" | "TOPIC_PLACED";
  reportId?: string;
  rowId?: string | null;
  topicIds?: string[];
  title?: string;
}> {
  @Field(() => PriorityTable, { description: "The table in its current state." })
  priorityTable(@Ctx() context: Context): Promise<PriorityTable> {
    return loadPriorityTable(context, this.event.topicId);
  }
}

@roundTableEvent(
  "PRIORITY_TABLE_SHOWN",
  actorForEveryone,
  "The chair has put the table of all regions on the screens under an agenda item, or has taken it off.",
)
export class PriorityTableShownEvent extends RoundTableEvent<{ agendaItemId: string; isShown: boolean }> {
  @Field(() => AgendaItem, { nullable: true, description: "The agenda item; null if it was removed since." })
  item(@Ctx() context: Context): Promise<AgendaItem | null> {
    return context.load(agendaItemById, this.payload.agendaItemId);
  }

  @Field(() => Boolean, { description: "Whether the item shows the table after this event." })
  get isShown(): boolean {
    return this.payload.isShown;
  }
}
