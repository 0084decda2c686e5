import { Field, ID, InputType, Int } from "type-graphql";

@InputType({ description: "Input for agreeing an amendment." })
export class AgreeAmendmentInput {
  @Field(() => ID, { description: "The amendment. See `Amendment.canBeAgreed`." })
  amendmentId!: string;

  @Field(() => String, {
    nullable: true,
    description: "The `wordingHash` that the chair saw. If the wording has changed since, nothing is agreed.",
  })
  wordingHash?: string | null;

  @Field(() => Int, {
    nullable: true,
    description:
      "The number of the version of the text that the chair saw. If the text has changed since, the reason of the refusal is NEW_VERSION.",
  })
  expectedVersion?: number | null;
}

@InputType({ description: "Input for undoing an agreement." })
export class UndoAgreementInput {
  @Field(() => ID, { description: "The ballot of the agreement. See `Recommendation.undoableAgreement`." })
  ballotId!: string;
}
