import { Field, ID, InputType, Int } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";
import { PollKind } from "./poll.entity.js";

@InputType({ description: "Input for preparing a poll." })
export class PreparePollInput {
  @Field(() => ID, { description: "The presentation." })
  presentationId!: string;

  @Field(() => PollKind, { description: "How people answer." })
  kind!: PollKind;

  @Field(() => String, { description: "The question, up to 300 characters." })
  question!: string;

  @Field(() => [String], {
    nullable: true,
    description:
      "For CHOICE, 2 to 10 options. For SCALE, the labels of 1 and 5. Omit it for WORDS. Each has up to 100 characters.",
  })
  options?: string[] | null;

  @Field(() => Boolean, {
    nullable: true,
    description: "For CHOICE: whether an answer can contain several options; false if omitted.",
  })
  allowsSeveral?: boolean | null;

  @Field(() => Locale, {
    nullable: true,
    description: "The language of the question and the options, from which they are translated.",
  })
  locale?: Locale | null;
}

@InputType({ description: "Input for deleting a prepared poll." })
export class DeletePollInput {
  @Field(() => ID, { description: "The poll. It must be PREPARED." })
  pollId!: string;
}

@InputType({ description: "Input for opening a poll." })
export class OpenPollInput {
  @Field(() => ID, { description: "The poll. It must be PREPARED." })
  pollId!: string;
}

@InputType({ description: "Input for closing a poll." })
export class ClosePollInput {
  @Field(() => ID, { description: "The poll. It must be OPEN." })
  pollId!: string;
}

@InputType({ description: "Input for showing the results of a poll." })
export class ShowPollResultsInput {
  @Field(() => ID, { description: "The poll. It must be CLOSED." })
  pollId!: string;
}

@InputType({ description: "Input for answering a poll." })
export class AnswerPollInput {
  @Field(() => ID, { description: "The poll. It must be OPEN." })
  pollId!: string;

  @Field(() => [Int], {
    nullable: true,
    description: "For CHOICE, the numbers of the chosen options, starting at 1. For SCALE, one number from 1 to 5.",
  })
  choices?: number[] | null;

  @Field(() => [String], { nullable: true, description: "For WORDS, one to three words of up to 30 characters." })
  words?: string[] | null;
}
