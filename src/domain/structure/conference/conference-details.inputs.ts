import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";
import { Day } from "../../../platform/graphql/scalars.js";
import { TranslationInput } from "../../../platform/graphql/translations.js";
import { DRY_RUN } from "../consequences.types.js";

const SERIES = "The code with which the symbols of texts begin: 2 to 12 letters and digits, starting with a letter.";

@InputType()
abstract class ConferenceDetailsInput {
  @Field(() => [TranslationInput], { nullable: true, description: "All translations of the title." })
  titleTranslations?: TranslationInput[] | null;

  @Field(() => String, { nullable: true, description: "The theme, up to 300 characters. Null means that it has none." })
  theme?: string | null;

  @Field(() => String, { nullable: true, description: "The city, up to 100 characters. It may be empty." })
  city?: string | null;
}

@InputType({ description: "Input for creating a conference. It is IN_SESSION at once, under Rotunda's generic rules." })
export class CreateConferenceInput extends ConferenceDetailsInput {
  @Field(() => String, { description: "The title, up to 300 characters." })
  title!: string;

  @Field(() => Day, {
    nullable: true,
    description: "The first day. By default today, or the last day if that has passed.",
  })
  startsOn?: string | null;

  @Field(() => Day, { nullable: true, description: "The last day. By default the first." })
  endsOn?: string | null;

  @Field(() => String, { defaultValue: "UTC", description: "The IANA time zone, for example Africa/Nairobi." })
  timeZone!: string;

  @Field(() => [Locale], { nullable: true, description: "The languages of its texts. By default English." })
  workingLanguages?: Locale[] | null;

  @Field(() => Boolean, {
    defaultValue: false,
    description: "Whether a delegation can vote only after its credentials were accepted.",
  })
  requiresCredentials!: boolean;

  @Field(() => String, {
    nullable: true,
    description: `${SERIES} That of an existing series makes this its next edition. By default it is a new one, derived from the title.`,
  })
  seriesCode?: string | null;

  @Field(() => Int, { nullable: true, description: "The number of the edition, from 1 to 9999. By default the next." })
  number?: number | null;

  @Field(() => String, {
    defaultValue: "Secretariat",
    description: "The name of the first member of the secretariat, up to 200 characters.",
  })
  secretariatName!: string;
}

@InputType({ description: "Input for changing the details of a conference. A field that is omitted keeps its value." })
export class ChangeConferenceInput extends ConferenceDetailsInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "The title, up to 300 characters. Round tables and agenda items that have the same title follow it. Published conclusions keep the one that their hash covers.",
  })
  title?: string | null;

  @Field(() => Day, { nullable: true, description: "The first day." })
  startsOn?: string | null;

  @Field(() => Day, {
    nullable: true,
    description:
      "The last day. Valid access codes and invitations that last until the evening of the present one follow it.",
  })
  endsOn?: string | null;

  @Field(() => String, {
    nullable: true,
    description: "The IANA time zone, for example Africa/Nairobi. Sittings keep their clock times.",
  })
  timeZone?: string | null;

  @Field(() => Int, {
    nullable: true,
    description:
      "By how many days the sittings move that have not taken place. By default they follow the first day, unless the conference only becomes longer or shorter and they still fit.",
  })
  moveSittingsByDays?: number | null;

  @Field(() => [Locale], {
    nullable: true,
    description: "The languages of its texts. One in which a text is written cannot be left out.",
  })
  workingLanguages?: Locale[] | null;

  @Field(() => String, {
    nullable: true,
    description: `${SERIES} It can change while the conference has no text and its series no other edition.`,
  })
  seriesCode?: string | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The title of the series at this edition, up to 300 characters. Other editions keep theirs. By default, a series that is named after its only conference follows `title`.",
  })
  seriesTitle?: string | null;

  @Field(() => Int, { nullable: true, description: "The number of the edition. It can change like `seriesCode`." })
  number?: number | null;

  @Field(() => Boolean, DRY_RUN)
  dryRun!: boolean;
}

@InputType({ description: "Input for reopening a conference." })
export class ReopenConferenceInput {
  @Field(() => ID, { description: "The conference. It must be CLOSED." })
  conferenceId!: string;

  @Field(() => String, { description: "The reason, which the event carries to all subscribers. Up to 500 characters." })
  reason!: string;
}
