import { Field, ID, InputType } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";
import { OMITTED_LOCALE } from "../../round-table/require-locale.js";

@InputType({ description: "Input for creating a row of the table of all regions." })
export class CreatePriorityRowInput {
  @Field(() => ID, { description: "The plenary." })
  roundTableId!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "The title, up to 200 characters, or 1,500 if one of the topics is an idea; that of the theme if omitted.",
  })
  title?: string | null;

  @Field(() => Locale, { nullable: true, description: `The language of the title. ${OMITTED_LOCALE}` })
  locale?: Locale | null;

  @Field(() => ID, { nullable: true, description: "The published theme of a consultation for which the row stands." })
  themeId?: string | null;

  @Field(() => [ID], { nullable: true, description: "The reported topics for the row, at most one of each report." })
  topicIds?: string[] | null;

  @Field(() => ID, {
    nullable: true,
    description:
      "One of `topicIds`. The row gets its title in all languages, and replaces the rows without a theme whose topics it takes completely. Do not send it with `title` or `themeId`.",
  })
  titleFromId?: string | null;
}

@InputType({ description: "Input for writing the title of a row in one language." })
export class RenamePriorityRowInput {
  @Field(() => ID, { description: "A row that is arranged." })
  rowId!: string;

  @Field(() => String, { description: "The title, up to 200 characters, or 1,500 if one of its topics is an idea." })
  title!: string;

  @Field(() => Locale, { description: "The language of the title." })
  locale!: Locale;
}

@InputType({ description: "Input for deleting a row." })
export class DeletePriorityRowInput {
  @Field(() => ID, { description: "A row that is arranged." })
  rowId!: string;
}

@InputType({ description: "Input for putting a reported topic into a row." })
export class PlaceReportedTopicInput {
  @Field(() => ID, { description: "The reported topic." })
  topicId!: string;

  @Field(() => ID, { nullable: true, description: "A row that is arranged; null gives the topic a row of its own." })
  rowId?: string | null;
}

@InputType({ description: "Input for showing the table of all regions." })
export class ShowPriorityTableInput {
  @Field(() => ID, { description: "An agenda item of the plenary." })
  agendaItemId!: string;

  @Field(() => Boolean, { description: "False takes the table off the screens." })
  isShown!: boolean;
}
