import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for forming a drafting group." })
export class FormDraftingGroupInput {
  @Field(() => ID, { description: "A proposed text without a decision. No ballot on it may be open." })
  recommendationId!: string;

  @Field(() => [ID], { description: "At least two member delegations with a seat at its round table." })
  delegationIds!: string[];

  @Field(() => ID, {
    nullable: true,
    description:
      "The participation of a delegate of a member who chairs the group, and so cannot vote in it. If omitted, the person who presides at the round table does.",
  })
  chairId?: string | null;
}

@InputType({ description: "Input for giving a text back from a drafting group." })
export class ReturnFromDraftingGroupInput {
  @Field(() => ID, { description: "The text that the group has taken, or the group's copy." })
  recommendationId!: string;
}
