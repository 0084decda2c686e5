import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { OMITTED_LOCALE } from "../round-table/require-locale.js";

@InputType({ description: "The paragraph that a straw poll is about." })
export class StrawPollParagraphInput {
  @Field(() => ID, { description: "A text under the agenda item." })
  recommendationId!: string;

  @Field(() => Int, { description: "The number of the version that the chair sees. It must be the current one." })
  expectedVersion!: number;

  @Field(() => ID, { description: "The paragraph." })
  paragraphId!: string;
}

@InputType({ description: "The chair's own words of a straw poll in another language." })
export class StrawPollTranslationInput {
  @Field(() => Locale, { description: "The language." })
  locale!: Locale;

  @Field(() => String, { description: "The question, up to 300 characters." })
  question!: string;

  @Field(() => [String], {
    nullable: true,
    description: "All options in their order. If omitted, they go to the desk.",
  })
  options?: string[] | null;
}

@InputType({ description: "Input for asking the room." })
export class OpenStrawPollInput {
  @Field(() => ID, {
    description: "The agenda item. It must not be CLOSED or DEFERRED, and the round table must be open.",
  })
  agendaItemId!: string;

  @Field(() => StrawPollParagraphInput, {
    nullable: true,
    description: "The paragraph; omit it to ask about the item.",
  })
  paragraph?: StrawPollParagraphInput | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The question, up to 300 characters. If omitted, each reader is asked in their language who can live with the wording or proposal.",
  })
  question?: string | null;

  @Field(() => [String], {
    nullable: true,
    description:
      "2 to 6 options of up to 100 characters. If omitted, they are Yes, No and Undecided, in each language.",
  })
  options?: string[] | null;

  @Field(() => Locale, {
    nullable: true,
    description: `The language of \`question\` and \`options\`. ${OMITTED_LOCALE}`,
  })
  locale?: Locale | null;

  @Field(() => [StrawPollTranslationInput], {
    nullable: true,
    description: "Translations that the chair has already. Readers get them as those of the desk.",
  })
  translations?: StrawPollTranslationInput[] | null;
}

@InputType({ description: "Input for answering a straw poll." })
export class AnswerStrawPollInput {
  @Field(() => ID, { description: "The straw poll. It must be open." })
  strawPollId!: string;

  @Field(() => Int, {
    description: "The number of the option, starting at 1. With `onBehalfOfId`, 0 takes back what staff have entered.",
  })
  option!: number;

  @Field(() => ID, {
    nullable: true,
    description: "For staff: the delegation that answered in the room. It must not have answered itself.",
  })
  onBehalfOfId?: string | null;

  @Field(() => Int, {
    nullable: true,
    description:
      "The answer that this one replaces; null for none. Another one gives ANSWER_CHANGED. If omitted, any is replaced.",
  })
  expectedOption?: number | null;
}

@InputType({ description: "Input for closing a straw poll." })
export class CloseStrawPollInput {
  @Field(() => ID, { description: "The straw poll." })
  strawPollId!: string;
}

@InputType({ description: "Input for correcting a straw poll." })
export class CorrectStrawPollInput {
  @Field(() => ID, { description: "The straw poll." })
  strawPollId!: string;

  @Field(() => String, { description: "The question, up to 300 characters." })
  question!: string;

  @Field(() => [String], {
    nullable: true,
    description: "2 to 6 options of up to 100 characters; null for Yes, No and Undecided. If omitted, they stay.",
  })
  options?: string[] | null;

  @Field(() => Locale, {
    nullable: true,
    description: "The language of the words of an open straw poll. If omitted, it stays.",
  })
  locale?: Locale | null;
}

@InputType({ description: "Input for discarding a straw poll." })
export class DiscardStrawPollInput {
  @Field(() => ID, { description: "The straw poll, open or closed." })
  strawPollId!: string;
}
