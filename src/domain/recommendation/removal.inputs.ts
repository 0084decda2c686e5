import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for removing a recommendation." })
export class RemoveRecommendationInput {
  @Field(() => ID, { description: "The recommendation." })
  recommendationId!: string;
}
