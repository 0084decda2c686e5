import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { TranslationInput } from "../../platform/graphql/translations.js";
import { OMITTED_LOCALE } from "../round-table/require-locale.js";
import { CallReason } from "../round-table/seats/seat.enums.js";

export const MAX_MINUTES = 1440;
export const MAX_STEP_MINUTES = 60;

@InputType({ description: `The minutes for the steps of a split, 1 to ${MAX_STEP_MINUTES} each.` })
export class SplitPlanInput {
  @Field(() => Int, {
    description: "For ideas. A region with fewer than two ideas or topics then gets two more minutes.",
  })
  ideaMinutes!: number;

  @Field(() => Int, { description: "For priorities. The step ends earlier when all who are present have answered." })
  priorityMinutes!: number;

  @Field(() => Int, {
    nullable: true,
    description:
      "For a text, which also gets the time that is left over. Omit it if the regions bring back only priorities.",
  })
  textMinutes?: number | null;
}

@InputType({ description: "A new region with its delegations." })
export class SplitRegionInput {
  @Field(() => String, { description: "The name, up to 100 characters. It is shown where a translation is missing." })
  name!: string;

  @Field(() => [TranslationInput], { nullable: true, description: "The name in other languages." })
  nameTranslations?: TranslationInput[] | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The code, as in createRegion. With that of a suggested region, countries of that region come here when they join later.",
  })
  code?: string | null;

  @Field(() => [ID], { description: "Its delegations. A region without a member is created, but does not meet." })
  delegationIds!: string[];
}

@InputType({ description: "Input for splitting the plenary by region." })
export class SplitByRegionInput {
  @Field(() => ID, { description: "The item of the plenary on which the regions work." })
  agendaItemId!: string;

  @Field(() => [SplitRegionInput], {
    nullable: true,
    description:
      "Only for a conference without regions: 1 to 50 new ones. By default it gets the `suggestedRegions`. Delegations without a region stay in the plenary. Later, move them with changeDelegation.",
  })
  regions?: SplitRegionInput[] | null;

  @Field(() => String, { nullable: true, description: "The question to all regions, up to 200 characters." })
  question?: string | null;

  @Field(() => Locale, { nullable: true, description: `The language of the question. ${OMITTED_LOCALE}` })
  locale?: Locale | null;

  @Field(() => Boolean, {
    nullable: true,
    description: "Whether only the staff of a region, which includes its vice-chairs, see who has posted an idea.",
  })
  hidesNames?: boolean | null;

  @Field(() => Int, {
    nullable: true,
    description: `How long the regions have from now, 1 to ${MAX_MINUTES}. It sets the plenary's \`resumesAt\`. The split does not end by itself.`,
  })
  minutes?: number | null;

  @Field(() => SplitPlanInput, {
    nullable: true,
    description:
      "With a plan, the server moves each region from ideas to priorities to a result; see `Breakout.plannedStep`. It never opens or closes a ballot.",
  })
  plan?: SplitPlanInput | null;
}

@InputType({ description: "Input for bringing the regions back." })
export class ReturnToPlenaryInput {
  @Field(() => ID, { description: "The item of the plenary that was split." })
  agendaItemId!: string;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "Whether a region in which nobody has named priorities reports its three most supported ideas or topics; see `PriorityReport.isBySupport`.",
  })
  bringsIdeas?: boolean | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "Whether the screens show the table of priorities at once, if there are any; true if omitted. False also takes off the table of an earlier return. The plenary can read it either way.",
  })
  showsTable?: boolean | null;
}

@InputType({ description: "Input for changing a running split. What is omitted stays." })
export class ChangeSplitInput {
  @Field(() => ID, { description: "The item of the plenary that is split." })
  agendaItemId!: string;

  @Field(() => String, { nullable: true, description: "The question to all regions, up to 200 characters." })
  question?: string | null;

  @Field(() => Locale, {
    nullable: true,
    description: `The language of the question. The question stays as it is in the other languages. ${OMITTED_LOCALE}`,
  })
  locale?: Locale | null;

  @Field(() => Int, {
    nullable: true,
    description: `How long the regions have from now, 1 to ${MAX_MINUTES}. The timers of their steps stay.`,
  })
  minutes?: number | null;

  @Field(() => Boolean, { nullable: true, description: "True removes the time limit. Do not send it with `minutes`." })
  removesLimit?: boolean | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "True starts the regions that have a member and do not meet yet, with the question and the plan of the others.",
  })
  startsRegions?: boolean | null;
}

@InputType({ description: "Input for calling the chair, or for clearing a call." })
export class CallChairInput {
  @Field(() => ID, { description: "The round table of a region that meets in a split." })
  roundTableId!: string;

  @Field(() => CallReason, { nullable: true, description: "It replaces an earlier call. Omit it to clear the call." })
  reason?: CallReason | null;

  @Field(() => ID, { nullable: true, description: "For staff: the delegation whose call is cleared." })
  delegationId?: string | null;
}
