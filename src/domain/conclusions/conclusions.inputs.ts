import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";

@InputType({ description: "The preamble of the conclusions in one language." })
class PreambleInput {
  @Field(() => Locale, { description: "The language. It must be a working language of the conference." })
  locale!: Locale;

  @Field(() => String, { description: "The text, up to 20,000 characters." })
  text!: string;
}

@InputType({ description: "Input for creating or replacing the draft of the conclusions." })
export class ArrangeConclusionsInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => [ID], { description: "The endorsed recommendations in the order of the document, at most 500." })
  recommendationIds!: string[];

  @Field(() => [PreambleInput], {
    description: "The preamble, with at most one text for each language. The list may be empty.",
  })
  preamble!: PreambleInput[];

  @Field(() => Int, {
    description:
      "The version of the draft that is replaced, or 0 if there is no draft yet. If it is not the current version, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;
}

@InputType({ description: "Input for publishing the conclusions of a conference." })
export class PublishConclusionsInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => Int, {
    nullable: true,
    description: "The version of the draft that the sender has read; 1 if omitted. Another one gives `StaleVersion`.",
  })
  expectedVersion?: number | null;

  @Field(() => [ID], {
    nullable: true,
    description:
      "The texts that stay out for good although a region has adopted them: those that were not forwarded, and undecided ones of the plenary that were forwarded or merged. `undecidedRecommendations` lists them among others. An unnamed one gives TEXTS_LEFT_OUT.",
  })
  leftOutIds?: string[] | null;
}
