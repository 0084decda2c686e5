import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for showing a question on the hall screen." })
export class ShowQuestionInput {
  @Field(() => ID, { description: "The question. It must be OPEN." })
  questionId!: string;
}

@InputType({ description: "Input for removing a question from the hall screen." })
export class HideQuestionInput {
  @Field(() => ID, { description: "The question." })
  questionId!: string;
}

@InputType({ description: "Input for marking a question as answered." })
export class MarkQuestionAnsweredInput {
  @Field(() => ID, { description: "The question. It must be OPEN." })
  questionId!: string;
}

@InputType({ description: "Input for merging a question into another one." })
export class MergeQuestionInput {
  @Field(() => ID, { description: "The question that is merged. It must be OPEN." })
  questionId!: string;

  @Field(() => ID, { description: "The question that stays on the list. It must be OPEN." })
  intoQuestionId!: string;
}

@InputType({ description: "Input for setting a question aside." })
export class SetQuestionAsideInput {
  @Field(() => ID, { description: "The question. It must be OPEN or SET_ASIDE." })
  questionId!: string;

  @Field(() => String, { description: "The reason, up to 500 characters. The author sees it." })
  reason!: string;
}

@InputType({ description: "Input for putting a question back on the list." })
export class ReopenQuestionInput {
  @Field(() => ID, { description: "The question. It must be ANSWERED, MERGED or SET_ASIDE." })
  questionId!: string;
}
