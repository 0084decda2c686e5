import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for marking ideas as read." })
export class MarkIdeasReadInput {
  @Field(() => ID, { description: "The newest idea that the viewer has read." })
  ideaId!: string;
}
