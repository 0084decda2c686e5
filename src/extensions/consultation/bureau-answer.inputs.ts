import { Field, ID, InputType, Int } from "type-graphql";

@InputType({ description: "Input for saving the answer to one question of a consultation." })
export class SaveAnswerPartInput {
  @Field(() => ID, { description: "The consultation. It must be OPEN." })
  consultationId!: string;

  @Field(() => Int, { description: "The number of the question." })
  questionNumber!: number;

  @Field(() => Int, {
    description:
      "`AnswerPart.version` as the user has seen it, or 0 if there was no answer to the question. If a colleague has changed it since, the mutation returns `StaleVersion`, and `objects` contains the present answer.",
  })
  expectedVersion!: number;

  @Field(() => String, {
    nullable: true,
    description: "For TEXT, the answer, up to 5,000 characters. If empty or omitted, the answer is removed.",
  })
  text?: string | null;

  @Field(() => [Int], {
    nullable: true,
    description:
      "For CHOICE, the number of the option, starting at 1. For RANK, the numbers of the options, the most important one first. For SCALE, a number from 1 to 5. If empty or omitted, the answer is removed.",
  })
  choices?: number[] | null;
}

@InputType({ description: "Input for submitting the answer of a bureau." })
export class SubmitAnswerInput {
  @Field(() => ID, { description: "The consultation. It must be OPEN." })
  consultationId!: string;

  @Field(() => Int, {
    description:
      "`BureauAnswer.version` as the user has seen it. If a colleague has changed the answer since, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;
}

@InputType({ description: "Input for making a submitted answer a draft again." })
export class ReopenAnswerInput {
  @Field(() => ID, { description: "The consultation. It must be OPEN." })
  consultationId!: string;
}
