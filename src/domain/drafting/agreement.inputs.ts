import { Field, ID, InputType, Int } from "type-graphql";
import { OPENED_WORDING } from "../recommendation/amendments/amendment-guards.js";
import { OPENED_VERSION } from "../recommendation/recommendation.inputs.js";

@InputType({ description: "Input for agreeing an amendment." })
export class AgreeAmendmentInput {
  @Field(() => ID, { description: "The amendment. See `Amendment.canBeAgreed`." })
  amendmentId!: string;

  @Field(() => String, {
    nullable: true,
    description: OPENED_WORDING,
  })
  wordingHash?: string | null;

  @Field(() => Int, {
    nullable: true,
    description: OPENED_VERSION,
  })
  expectedVersion?: number | null;
}

@InputType({ description: "Input for undoing an agreement." })
export class UndoAgreementInput {
  @Field(() => ID, { description: "The ballot of the agreement. See `Recommendation.undoableAgreement`." })
  ballotId!: string;
}
