import { Field, ID, InputType } from "type-graphql";
import { TranslationInput } from "../../../platform/graphql/translations.js";
import { RoundTableKind } from "../../round-table/round-table.enums.js";
import { DRY_RUN } from "../consequences.types.js";

const CODE = "The code in the symbols of its texts: 2 to 6 letters.";

@InputType({ description: "Input for creating a round table." })
export class CreateRoundTableInput {
  @Field(() => ID, {
    description: "The conference. It can have 60 round tables besides the drafting groups of chairs.",
  })
  conferenceId!: string;

  @Field(() => String, { description: "The title, up to 300 characters." })
  title!: string;

  @Field(() => [TranslationInput], { nullable: true, description: "The title in other languages." })
  titleTranslations?: TranslationInput[] | null;

  @Field(() => ID, {
    nullable: true,
    description: "Makes it the round table of this region, which must have none yet.",
  })
  regionId?: string | null;

  @Field(() => RoundTableKind, {
    nullable: true,
    description: "By default REGIONAL with a region, and otherwise PANEL. A conference can have one PLENARY.",
  })
  kind?: RoundTableKind | null;

  @Field(() => String, {
    nullable: true,
    description: `${CODE} By default it is derived from the region or the title.`,
  })
  code?: string | null;

  @Field(() => [ID], {
    nullable: true,
    description:
      "The delegations that get a seat. By default those of the region, in the plenary all, and otherwise all members.",
  })
  delegationIds?: string[] | null;
}

@InputType({ description: "Input for changing a round table. A field that is omitted keeps its value." })
export class ChangeRoundTableInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;

  @Field(() => String, { nullable: true, description: "The title, up to 300 characters." })
  title?: string | null;

  @Field(() => [TranslationInput], { nullable: true, description: "Replaces all translations of the title." })
  titleTranslations?: TranslationInput[] | null;

  @Field(() => String, { nullable: true, description: `${CODE} It can change while the round table has no text.` })
  code?: string | null;
}

@InputType({ description: "Input for removing a round table." })
export class RemoveRoundTableInput {
  @Field(() => ID, {
    description:
      "The round table. It must be SCHEDULED or CANCELLED, and never have had a text, a check-in or a hall screen.",
  })
  roundTableId!: string;
}

@InputType({ description: "Input for reopening a round table." })
export class ReopenRoundTableInput {
  @Field(() => ID, {
    description: "The round table. It must be CLOSED or CANCELLED, and its conference must not be CLOSED.",
  })
  roundTableId!: string;

  @Field(() => String, { description: "The reason, which the event carries to all subscribers. Up to 500 characters." })
  reason!: string;

  @Field(() => [ID], {
    nullable: true,
    description:
      "Sittings of this round table that are no longer cancelled afterwards. If one would need a meeting room or the round table at the same time as another sitting, nothing is reopened: the error is InvalidInput with VALUES_CONFLICT. Clashes of people are accepted.",
  })
  restoreSittingIds?: string[] | null;
}

@InputType({ description: "Input for giving delegations a seat at a round table, and for ending the seats of others." })
export class ChangeSeatsInput {
  @Field(() => ID, { description: "The round table. It can also be a drafting group that still has its text." })
  roundTableId!: string;

  @Field(() => [ID], {
    defaultValue: [],
    description: "The delegations that get a seat. At a regional round table, members must belong to its region.",
  })
  seatDelegationIds!: string[];

  @Field(() => [ID], {
    defaultValue: [],
    description: "The delegations whose seat ends, also in the drafting groups of this round table.",
  })
  unseatDelegationIds!: string[];

  @Field(() => Boolean, DRY_RUN)
  dryRun!: boolean;
}
