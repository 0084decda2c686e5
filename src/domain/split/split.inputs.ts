import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { TranslationInput } from "../../platform/graphql/translations.js";

export const MAX_MINUTES = 1440;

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

  @Field(() => Locale, { nullable: true, description: "The language of the question. The default is English." })
  locale?: Locale | null;

  @Field(() => Boolean, {
    nullable: true,
    description: "Whether only the staff of a region, which includes its vice-chairs, see who has posted an idea.",
  })
  hidesNames?: boolean | null;

  @Field(() => Int, {
    nullable: true,
    description: `How long the regions have from now, 1 to ${MAX_MINUTES}. It sets the plenary's \`resumesAt\`. Nothing ends by itself.`,
  })
  minutes?: number | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "If true, nothing changes unless this item is split now. Send it with new `minutes`, so that a request that arrives after the return does not split again.",
  })
  onlyIfSplit?: boolean | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "Whether the regions that meet for the first time clear their `earlyCheckIns`, as `callAttendance` can.",
  })
  clearsEarlyCheckIns?: boolean | null;
}

@InputType({ description: "Input for bringing the regions back." })
export class ReturnToPlenaryInput {
  @Field(() => ID, { description: "The item of the plenary that was split." })
  agendaItemId!: string;
}
