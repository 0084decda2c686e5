import { Field, ID, Int, ObjectType, registerEnumType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import type { Locale, Translations } from "../../../platform/graphql/locale.js";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Sitting } from "../../programme/sitting.entity.js";
import { RoundTable } from "../round-table.entity.js";

export enum AgendaItemKind {
  INFORMATION = "INFORMATION",
  DISCUSSION = "DISCUSSION",
  DECISION = "DECISION",
}
registerEnumType(AgendaItemKind, {
  name: "AgendaItemKind",
  description: "The purpose of an agenda item.",
  valuesConfig: {
    INFORMATION: { description: "The round table receives information." },
    DISCUSSION: { description: "The round table discusses the subject." },
    DECISION: { description: "The round table takes a decision." },
  },
});

export enum AgendaItemState {
  PENDING = "PENDING",
  UNDER_DISCUSSION = "UNDER_DISCUSSION",
  CLOSED = "CLOSED",
  DEFERRED = "DEFERRED",
}
registerEnumType(AgendaItemState, {
  name: "AgendaItemState",
  description: "The state of an agenda item.",
  valuesConfig: {
    PENDING: { description: "Not under discussion. It can be taken up." },
    UNDER_DISCUSSION: { description: "Under discussion now. A round table has at most one such item." },
    CLOSED: {
      description:
        "The discussion has ended. The item is open again if the chair reopens it, or if a decision taken under it is annulled.",
    },
    DEFERRED: {
      description:
        "Postponed. The item is open again if the chair reopens it, or if a decision taken under it is annulled.",
    },
  },
});

@ObjectType({ implements: Node, description: "An item on the agenda of a round table." })
@guard(inherited)
@shareable
@Entity("agenda_item")
@Unique(["roundTableId", "position"], { deferrable: "INITIALLY DEFERRED" })
@Unique(["id", "roundTableId"])
@ForeignKey(() => Sitting, ["sittingId", "roundTableId"], ["id", "roundTableId"])
@Index("agenda_item_one_under_discussion", ["roundTableId"], { unique: true, where: "state = 'UNDER_DISCUSSION'" })
@Index("agenda_item_one_copy", ["plenaryItemId", "roundTableId"], {
  unique: true,
  where: "plenary_item_id IS NOT NULL",
})
@Check("agenda_item_position", "position > 0")
@Check("agenda_item_minutes", "minutes > 0")
@Check("agenda_item_kind", "kind IN ('INFORMATION', 'DISCUSSION', 'DECISION')")
@Check("agenda_item_state", "state IN ('PENDING', 'UNDER_DISCUSSION', 'CLOSED', 'DEFERRED')")
export class AgendaItem {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => RoundTable)
  @Column({ type: "uuid" })
  roundTableId!: string;

  /** The sitting for which the item is planned. */
  @Index()
  @Column({ type: "uuid", nullable: true })
  sittingId!: string | null;

  @Field(() => Int, { description: "Position on the agenda, starting at 1." })
  @Column({ type: "integer" })
  position!: number;

  @Column({ type: "text" })
  title!: string;

  @Column({ type: "jsonb", default: () => "'{}'" })
  titleTranslations!: Translations;

  /** Null if nobody has named it. */
  @Column({ type: "text", nullable: true })
  titleLocale!: Locale | null;

  @Field(() => AgendaItemKind, { description: "The purpose of the item." })
  @Column({ type: "text" })
  kind!: AgendaItemKind;

  @Field(() => AgendaItemState, { description: "The current state." })
  @Column({ type: "text" })
  state!: AgendaItemState;

  @Field(() => Int, {
    name: "plannedMinutes",
    nullable: true,
    description: "Planned duration in minutes; null if none is set.",
  })
  @Column({ type: "integer", nullable: true })
  minutes!: number | null;

  @Field(() => Boolean, {
    description: "Whether the screens show the `priorityTable` of the plenary while this item is under discussion.",
  })
  @Column({ type: "boolean", default: false })
  showsPriorityTable!: boolean;

  /** The plenary's item of which a split has made this copy. */
  @ForeignKey(() => AgendaItem)
  @Column({ type: "uuid", nullable: true })
  plenaryItemId!: string | null;
}
