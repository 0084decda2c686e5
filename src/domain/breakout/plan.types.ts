import { Field, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";

@ObjectType({ description: "The minutes that each region has for the steps of a split." })
@guard(inherited)
@shareable
export class SplitPlan {
  @Field(() => Int, { description: "The minutes for ideas." })
  ideaMinutes!: number;

  @Field(() => Int, { description: "The minutes for priorities." })
  priorityMinutes!: number;

  @Field(() => Int, {
    nullable: true,
    description: "The minutes for a text; null if the plan ends with the priorities.",
  })
  textMinutes!: number | null;
}
