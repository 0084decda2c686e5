import { Field, ID, InputType, Int } from "type-graphql";

@InputType({ description: "What happens to one shifted reference. With only its id, it gets the number `corrected`." })
export class ReferenceCorrectionInput {
  @Field(() => ID, { description: "The reference: `ShiftedReference.referenceId` in the current version." })
  referenceId!: string;

  @Field(() => ID, { nullable: true, description: "Another paragraph, on the same level, to which it is to lead." })
  targetParagraphId?: string | null;

  @Field(() => Boolean, { nullable: true, description: "True if the number stays as it is written." })
  isKept?: boolean | null;
}

@InputType({ description: "Input for correcting the numbers in references." })
export class CorrectReferencesInput {
  @Field(() => ID, { description: "The recommendation." })
  recommendationId!: string;

  @Field(() => Int, {
    description:
      "The version that the chair has seen. If it is no longer current, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;

  @Field(() => [ReferenceCorrectionInput], { description: "Some or all of the version's `shiftedReferences`." })
  corrections!: ReferenceCorrectionInput[];
}
