import { Field, ID, InputType } from "type-graphql";
import { TranslationInput } from "../../../platform/graphql/translations.js";

@InputType({ description: "The input of setOrganisationName." })
export class SetOrganisationNameInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => [TranslationInput], {
    description:
      "The name in up to four languages, each one line of at most 200 characters. It replaces all earlier names, so an empty list removes them.",
  })
  names!: TranslationInput[];
}

@InputType({ description: "The input of removeEmblem." })
export class RemoveEmblemInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;
}
