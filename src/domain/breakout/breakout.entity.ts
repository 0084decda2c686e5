import { Field, ID, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import type { Locale, Translations } from "../../platform/graphql/locale.js";
import { Node } from "../../platform/graphql/node.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import type { PlannedStep } from "./plan.enums.js";

/** What a breakout stores of its plan. The deadline of the step is the timer of the breakout. */
export interface RunningPlan {
  readonly ideaMinutes: number;
  readonly priorityMinutes: number;
  readonly textMinutes: number | null;
  /** Null after the last step of a plan without a text. */
  readonly step: PlannedStep | null;
  /** When the plan ends if each step takes its minutes, in ISO 8601. */
  readonly endsAt: string;
}

@ObjectType({
  implements: Node,
  description:
    "The work on an agenda item before there is a text: delegations post ideas, staff can group them into topics, and delegations name their priorities. Everybody admitted to the round table can read it.",
})
@guard(inherited)
@shareable
@Entity("breakout")
@Index("breakout_with_plan", ["id"], { where: "plan IS NOT NULL" })
@Unique(["agendaItemId"])
@Unique(["id", "roundTableId"])
@ForeignKey(() => AgendaItem, ["agendaItemId", "roundTableId"], ["id", "roundTableId"])
export class Breakout {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "uuid" })
  agendaItemId!: string;

  /** The question to the room, in `locale`; null if the chair has asked none. */
  @Column({ type: "text", nullable: true })
  title!: string | null;

  @Column({ type: "text" })
  locale!: Locale;

  @Column({ type: "jsonb", default: () => "'{}'" })
  titleTranslations!: Translations;

  @Field(() => Boolean, {
    description:
      "Whether delegations can post and support ideas and name priorities. It closes with its round table, and while its agenda item is CLOSED or DEFERRED.",
  })
  @Column({ type: "boolean" })
  isOpen!: boolean;

  /** It was open when its agenda item ended, so it opens again if the chair undoes that. */
  @Column({ type: "boolean", default: false })
  resumesWithItem!: boolean;

  @Field(() => Boolean, {
    description:
      "Whether the delegation of an idea is hidden. Only staff whose delegation has never had a seat at the round table then see it, and no API token. Supporters are only counted. It is fixed by the first idea.",
  })
  @Column({ type: "boolean" })
  hidesNames!: boolean;

  /** Whether `hidesNames` is true or ever was. */
  @Column({ type: "boolean", default: false })
  hasHiddenNames!: boolean;

  /** Includes withdrawn ideas. */
  @Column({ type: "integer", default: 0 })
  postedCount!: number;

  /** At most one of the two is set. They have no foreign keys, because ideas and topics refer to this table. */
  @Column({ type: "uuid", nullable: true })
  shownIdeaId!: string | null;

  @Column({ type: "uuid", nullable: true })
  shownTopicId!: string | null;

  @Field(() => Date, {
    nullable: true,
    description:
      "When the time for ideas, or for an open ranking, is up; null if the chair has set no timer. Compare it with `serverTime`. Nothing closes then unless `plannedStep` is IDEAS or PRIORITIES, and the value stays until the chair stops the timer, a ranking opens or closes, or the breakout closes.",
  })
  @Column({ type: "timestamptz", nullable: true })
  timerEndsAt!: Date | null;

  /** Set from a split with a plan until the breakout closes. It only pauses with its agenda item. */
  @Column({ type: "jsonb", nullable: true })
  plan!: RunningPlan | null;
}
