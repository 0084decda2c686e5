import { Field, ObjectType } from "type-graphql";
import { guard, inherited } from "../../../platform/graphql/policy.js";

@ObjectType({ description: "A delegation that checked in on an earlier day, although the round table has not opened." })
@guard(inherited)
export class EarlyCheckIn {
  delegationId!: string;

  @Field(() => Date, { description: "The time of its first such check-in." })
  checkedInAt!: Date;
}
