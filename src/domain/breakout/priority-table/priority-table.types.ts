import { Field, ID, Int, ObjectType } from "type-graphql";
import type { Translations } from "../../../platform/graphql/locale.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { PriorityReport, ReportedTopic } from "../reports/priority-report.entity.js";

@ObjectType({ description: "One subject in the table of all regions." })
@guard(inherited)
@smallRows
@shareable
export class PriorityRow {
  @Field(() => ID, { description: "Identifier. Unless the row is arranged, it is that of its only topic." })
  id!: string;

  title!: string;
  titleTranslations!: Translations;
  themeId!: string | null;

  @Field(() => Boolean, {
    description:
      "True if the secretariat has created the row, or returnToPlenary for equal titles. A topic that is in no such row has a row of its own.",
  })
  isArranged!: boolean;

  @Field(() => [ReportedTopic], {
    nullable: "items",
    description: "One entry for each of the table's `reports`, in their order; null where the subject was not a topic.",
  })
  cells!: (ReportedTopic | null)[];

  @Field(() => Int, { description: "The sum of the counts of the cells." })
  total!: number;
}

@ObjectType({ description: "The priorities that the round tables have reported to the plenary, side by side." })
@guard(inherited)
@shareable
export class PriorityTable {
  agendaItemId!: string | null;

  @Field(() => [PriorityReport], { description: "The columns: the latest report of each breakout, by region." })
  reports!: PriorityReport[];

  @Field(() => [PriorityRow], { description: "The rows, the highest `total` first." })
  rows!: PriorityRow[];

  @Field(() => Int, { description: "The sum of the reports' numbers of answers." })
  answerCount!: number;
}
