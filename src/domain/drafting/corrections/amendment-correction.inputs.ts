import { Field, ID, InputType, Int } from "type-graphql";

@InputType({ description: "The corrected words of one change of an amendment." })
export class CorrectedWordingInput {
  @Field(() => ID, { description: "The `changeId` of a change that has a text." })
  changeId!: string;

  @Field(() => String, { description: "Its whole new text in the original language, as in `proposeAmendment`." })
  text!: string;
}

@InputType({ description: "Input for correcting an amendment. Send `wordings`, another proposer, or both." })
export class CorrectAmendmentInput {
  @Field(() => ID, { description: "The amendment. See `Amendment.canBeCorrected`." })
  amendmentId!: string;

  @Field(() => Int, {
    description:
      "The number of the version of the text that the viewer saw. If it is no longer current, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;

  @Field(() => [CorrectedWordingInput], { nullable: true, description: "The changes that get other words." })
  wordings?: CorrectedWordingInput[] | null;

  @Field(() => ID, {
    nullable: true,
    description: "For staff: the delegation that really proposed it. See `Amendment.canChangeProposer`.",
  })
  onBehalfOfId?: string | null;

  @Field(() => Boolean, { nullable: true, description: "For staff: true if it really was the chair's proposal." })
  isChairsProposal?: boolean | null;
}
