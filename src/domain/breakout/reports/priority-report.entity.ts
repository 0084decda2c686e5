import { Field, ID, Int, ObjectType } from "type-graphql";
import { Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import type { Locale, Translations } from "../../../platform/graphql/locale.js";
import { Node } from "../../../platform/graphql/node.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Theme } from "../../../extensions/consultation/theme.entity.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import { Breakout } from "../breakout.entity.js";
import { IdeaTopic } from "../topics/idea-topic.entity.js";
import { Ranking } from "../rankings/ranking.entity.js";

/** No field may lead from here to the breakout, because people of other regions can read the report. */
@ObjectType({
  implements: Node,
  description:
    "A copy of the ranked topics of a round table for the plenary, without names. It has the words of an idea only as the title of a topic. People admitted to either of the two can read it.",
})
@guard(inherited)
@shareable
@Entity("priority_report")
@Index("priority_report_one_current", ["breakoutId"], { unique: true, where: "is_current" })
@ForeignKey(() => Breakout, ["breakoutId", "roundTableId"], ["id", "roundTableId"])
export class PriorityReport {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  /** The round table that reports. */
  @Column({ type: "uuid" })
  roundTableId!: string;

  @Index()
  @ForeignKey(() => RoundTable)
  @Column({ type: "uuid" })
  plenaryId!: string;

  @Index()
  @Column({ type: "uuid" })
  breakoutId!: string;

  @Index()
  @ForeignKey(() => Ranking)
  @Column({ type: "uuid" })
  rankingId!: string;

  /** False once the breakout has reported again. */
  @Column({ type: "boolean" })
  isCurrent!: boolean;

  @Column({ type: "text" })
  name!: string;

  @Column({ type: "jsonb" })
  nameTranslations!: Translations;

  @Column({ type: "text" })
  question!: string;

  @Column({ type: "jsonb" })
  questionTranslations!: Translations;

  @Field(() => Int, { description: "How many topics each delegation could name." })
  @Column({ type: "integer" })
  priorityCount!: number;

  @Field(() => Int, { description: "The number of delegations that named priorities." })
  @Column({ type: "integer" })
  answerCount!: number;

  @Field(() => Boolean, {
    description:
      "Whether nobody named priorities, and the return brought the three most supported ideas or topics instead. Their ranks then follow the support, and their counts are zero.",
  })
  @Column({ type: "boolean", default: false })
  isBySupport!: boolean;

  @Field(() => Date, { description: "When the chair reported." })
  @Column({ type: "timestamptz", default: () => "now()" })
  reportedAt!: Date;
}

/** A row of the plenary's table that the secretariat has created. Clients see it as a `PriorityRow`. */
@Entity("arranged_row")
export class ArrangedRow {
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  /** The plenary. */
  @Index()
  @ForeignKey(() => RoundTable)
  @Column({ type: "uuid" })
  roundTableId!: string;

  @Column({ type: "text" })
  title!: string;

  /** The language of `title`; null if it is not known, as for the title of a theme. */
  @Column({ type: "text", nullable: true })
  locale!: Locale | null;

  @Column({ type: "jsonb" })
  titleTranslations!: Translations;

  @Index()
  @ForeignKey(() => Theme)
  @Column({ type: "uuid", nullable: true })
  themeId!: string | null;
}

@ObjectType({ implements: Node, description: "A topic as a round table has reported it to the plenary." })
@guard(inherited)
@smallRows
@shareable
@Entity("reported_topic")
@Unique(["reportId", "position"])
@Unique(["rowId", "reportId"])
export class ReportedTopic {
  @Field(() => ID, { description: "Identifier. It is not that of the `IdeaTopic`." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => PriorityReport)
  @Column({ type: "uuid" })
  reportId!: string;

  @Column({ type: "integer" })
  position!: number;

  @Index()
  @ForeignKey(() => IdeaTopic)
  @Column({ type: "uuid" })
  topicId!: string;

  @Column({ type: "text" })
  title!: string;

  @Column({ type: "jsonb" })
  titleTranslations!: Translations;

  /** What a machine had made of the title, in the languages that `titleTranslations` lacks. */
  @Column({ type: "jsonb", default: () => "'{}'" })
  machineTitles!: Translations;

  @Column({ type: "integer" })
  rank!: number;

  @Field(() => Int, { description: "The number of delegations that named the topic." })
  @Column({ type: "integer" })
  count!: number;

  /** A row takes one topic of a report, or its sum would count a delegation twice. */
  @ForeignKey(() => ArrangedRow, { onDelete: "SET NULL" })
  @Column({ type: "uuid", nullable: true })
  rowId!: string | null;
}
