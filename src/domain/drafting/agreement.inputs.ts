import { Field, ID, InputType } from "type-graphql";
import { RetryableInput } from "../../platform/graphql/mutation.js";

@InputType({ description: "Input for agreeing an amendment." })
export class AgreeAmendmentInput extends RetryableInput {
  @Field(() => ID, { description: "The amendment. See `Amendment.canBeAgreed`." })
  amendmentId!: string;

  @Field(() => String, {
    nullable: true,
    description: "The `wordingHash` that the chair saw. If the wording has changed since, nothing is agreed.",
  })
  wordingHash?: string | null;
}

@InputType({ description: "Input for undoing an agreement." })
export class UndoAgreementInput {
  @Field(() => ID, { description: "The ballot of the agreement. See `Recommendation.undoableAgreement`." })
  ballotId!: string;
}
