import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { TranslationInput } from "../../platform/graphql/translations.js";
import { AgendaItemKind } from "../round-table/agenda-items/agenda-item.entity.js";
import { MOST } from "../conference/structure.rules.js";
import { SittingKind } from "./sitting.entity.js";

/** Maximum number of sittings of a conference, with the cancelled ones. */
export const MAXIMUM_SITTINGS = MOST.sittings;
/** Maximum number of tables for bilateral meetings in a sitting. */
export const MAXIMUM_TABLES = 200;

@InputType({ description: "A new or a changed sitting. A value that is omitted stays, and null removes it." })
export class SittingInput {
  @Field(() => ID, {
    nullable: true,
    description: "The sitting that is changed. Omit it to add a sitting.",
  })
  id?: string | null;

  @Field(() => ID, {
    nullable: true,
    description: "The round table that meets; omitted for a sitting for everybody. It cannot be changed later.",
  })
  roundTableId?: string | null;

  @Field(() => SittingKind, {
    nullable: true,
    description: "What happens; MEETING for a new sitting. A round table has only meetings.",
  })
  kind?: SittingKind | null;

  @Field(() => String, {
    nullable: true,
    description: "The title, up to 300 characters. It may be omitted if a round table meets.",
  })
  title?: string | null;

  @Field(() => [TranslationInput], { nullable: true, description: "The title in other languages." })
  titleTranslations?: TranslationInput[] | null;

  @Field(() => String, { nullable: true, description: "The meeting room, up to 100 characters." })
  room?: string | null;

  @Field(() => Date, { nullable: true, description: "The planned start." })
  startsAt?: Date | null;

  @Field(() => Date, { nullable: true, description: "The planned end. It must be later than the start." })
  endsAt?: Date | null;

  @Field(() => [Locale], { nullable: true, description: "The languages into which the sitting is interpreted." })
  interpretation?: Locale[] | null;

  @Field(() => Boolean, { nullable: true, description: "Whether the sitting is cancelled." })
  isCancelled?: boolean | null;

  @Field(() => Int, {
    nullable: true,
    description: `The number of tables for bilateral meetings, up to ${MAXIMUM_TABLES}. Only for a sitting without a round table. Meetings that are not possible any more lose their time.`,
  })
  bilateralTables?: number | null;
}

@InputType({ description: "Input for changing the programme of a conference." })
export class ChangeProgrammeInput {
  @Field(() => ID, { description: "The conference. It must not be CLOSED." })
  conferenceId!: string;

  @Field(() => Int, {
    description:
      "`Conference.programmeVersion` as the client knows it. If the programme has changed since, the mutation returns `StaleVersion` and changes nothing.",
  })
  expectedVersion!: number;

  @Field(() => [SittingInput], {
    description: `The new and the changed sittings. The others stay as they are. A conference has at most ${MAXIMUM_SITTINGS}.`,
  })
  sittings!: SittingInput[];

  @Field(() => Boolean, {
    defaultValue: false,
    description: "Whether to save the programme although people are expected at two sittings at the same time.",
  })
  acceptClashes!: boolean;

  @Field(() => Boolean, {
    defaultValue: false,
    description: "Whether to save nothing and only return the result, with all clashes.",
  })
  dryRun!: boolean;
}

const TITLE_LOCALE = {
  nullable: true,
  description:
    "The language of `title`, from which the desk translates it. If omitted, it stays as it is, or is assumed.",
};

@InputType({ description: "An item of the agenda. A value that is omitted stays, and null removes it." })
export class AgendaItemInput {
  @Field(() => ID, {
    nullable: true,
    description: "The item that is changed. Omit it to add an item.",
  })
  id?: string | null;

  @Field(() => String, { nullable: true, description: "The title, up to 300 characters. A new item needs one." })
  title?: string | null;

  @Field(() => [TranslationInput], { nullable: true, description: "The title in other languages." })
  titleTranslations?: TranslationInput[] | null;

  @Field(() => Locale, TITLE_LOCALE)
  titleLocale?: Locale | null;

  @Field(() => AgendaItemKind, { nullable: true, description: "The purpose of the item; DECISION for a new one." })
  kind?: AgendaItemKind | null;

  @Field(() => Int, { nullable: true, description: "The planned duration in minutes, from 1 to 1440." })
  plannedMinutes?: number | null;

  @Field(() => ID, { nullable: true, description: "The sitting of the round table for which the item is planned." })
  sittingId?: string | null;
}

@InputType({ description: "Input for changing the agenda of a round table." })
export class ChangeAgendaInput {
  @Field(() => ID, { description: "The round table. It must not be CLOSED or CANCELLED." })
  roundTableId!: string;

  @Field(() => Int, {
    description:
      "`RoundTable.agendaVersion` as the client knows it. If the agenda has changed since, the mutation returns `StaleVersion` and changes nothing.",
  })
  expectedVersion!: number;

  @Field(() => [AgendaItemInput], {
    description:
      "The whole agenda in its new order, at most 100 items. An item that is missing is removed, which is possible only if nothing belongs to it, for example a text or a speaker.",
  })
  items!: AgendaItemInput[];
}

const MINUTES = "The planned duration in minutes, from 1 to 1440.";
const SITTING = "The sitting of the round table for which the item is planned.";

@InputType({ description: "Input for adding an item to the agenda of a round table." })
export class AddAgendaItemInput {
  @Field(() => ID, { description: "The round table. It must not be CLOSED or CANCELLED." })
  roundTableId!: string;

  @Field(() => String, { description: "The title, up to 300 characters." })
  title!: string;

  @Field(() => [TranslationInput], { nullable: true, description: "The title in other languages." })
  titleTranslations?: TranslationInput[] | null;

  @Field(() => Locale, TITLE_LOCALE)
  titleLocale?: Locale | null;

  @Field(() => AgendaItemKind, { defaultValue: AgendaItemKind.DECISION, description: "The purpose of the item." })
  kind!: AgendaItemKind;

  @Field(() => Int, { nullable: true, description: MINUTES })
  plannedMinutes?: number | null;

  @Field(() => ID, { nullable: true, description: SITTING })
  sittingId?: string | null;

  @Field(() => Int, { nullable: true, description: "The position on the agenda, from 1. By default the last." })
  position?: number | null;
}

@InputType({ description: "Input for changing an agenda item. A field that is omitted keeps its value." })
export class ChangeAgendaItemInput {
  @Field(() => ID, { description: "The item. Its round table must not be CLOSED or CANCELLED." })
  agendaItemId!: string;

  @Field(() => String, { nullable: true, description: "The title, up to 300 characters." })
  title?: string | null;

  @Field(() => [TranslationInput], { nullable: true, description: "Replaces all translations of the title." })
  titleTranslations?: TranslationInput[] | null;

  @Field(() => Locale, TITLE_LOCALE)
  titleLocale?: Locale | null;

  @Field(() => AgendaItemKind, { nullable: true, description: "The purpose of the item." })
  kind?: AgendaItemKind | null;

  @Field(() => Int, { nullable: true, description: `${MINUTES} Null removes it.` })
  plannedMinutes?: number | null;

  @Field(() => ID, { nullable: true, description: `${SITTING} Null removes it.` })
  sittingId?: string | null;

  @Field(() => Int, { nullable: true, description: "The new position on the agenda, from 1." })
  position?: number | null;
}

@InputType({ description: "Input for removing an agenda item." })
export class RemoveAgendaItemInput {
  @Field(() => ID, { description: "The item. It must be PENDING, and nothing may belong to it, such as a text." })
  agendaItemId!: string;
}
