import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for disowning a recommendation." })
export class DisownRecommendationInput {
  @Field(() => ID, { description: "The recommendation." })
  recommendationId!: string;
}
