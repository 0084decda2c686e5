import { Field, ID, InputType } from "type-graphql";
import { Locale } from "../../platform/graphql/locale.js";

@InputType({ description: "Input for asking a question." })
export class AskQuestionInput {
  @Field(() => ID, { description: "The presentation. Its list of questions must be open." })
  presentationId!: string;

  @Field(() => String, { description: "The question, up to 500 characters." })
  text!: string;

  @Field(() => Locale, { nullable: true, description: "The language of the text, from which it is translated." })
  locale?: Locale | null;

  @Field(() => Boolean, {
    description:
      "Whether the question shows the viewer's name. If false, nobody learns who asked it, not even the chair and the secretariat.",
  })
  isNamed!: boolean;
}

@InputType({ description: "Input for supporting a question." })
export class SupportQuestionInput {
  @Field(() => ID, { description: "The question. It must be OPEN." })
  questionId!: string;
}

@InputType({ description: "Input for taking back the support of a question." })
export class WithdrawQuestionSupportInput {
  @Field(() => ID, { description: "The question. It must be OPEN." })
  questionId!: string;
}

@InputType({ description: "Input for withdrawing a question." })
export class WithdrawQuestionInput {
  @Field(() => ID, { description: "The question. It must be OPEN or MERGED." })
  questionId!: string;
}
