import { Field, ID, InputType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";

@InputType({ description: "Input for creating a calendar." })
export class CreateCalendarInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => Locale, { description: "The language of the titles." })
  locale!: Locale;
}

@InputType({ description: "Input for deleting a calendar." })
export class DeleteCalendarInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;
}
