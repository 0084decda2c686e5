import { Field, ID, InputType, Int } from "type-graphql";
import { OPENED_VERSION } from "../recommendation/recommendation.inputs.js";
import { BallotMode, Majority, TallyVisibility } from "./ballot.enums.js";

/** How delegations decide, whatever the ballot is on. */
@InputType()
export abstract class BallotTermsInput {
  @Field(() => BallotMode, { nullable: true, description: "How delegations vote." })
  mode?: BallotMode | null;

  @Field(() => Majority, { nullable: true, description: "The majority that is needed for adoption." })
  majority?: Majority | null;

  @Field(() => String, {
    nullable: true,
    description:
      "The name of a majority that the rule set allows, for example one that it defines itself (see `RuleSet.majorities`). Use it instead of `majority`.",
  })
  majorityName?: string | null;

  @Field(() => TallyVisibility, {
    nullable: true,
    description: "What the round table can see of the tally while the ballot is open.",
  })
  tallyVisibility?: TallyVisibility | null;

  @Field(() => Date, {
    nullable: true,
    description: "When the ballot closes automatically, by the database clock. If omitted, the facilitator closes it.",
  })
  closesAt?: Date | null;

  @Field(() => ID, {
    nullable: true,
    description: "The delegation that is called first in a roll-call vote. If omitted, it is drawn by lot.",
  })
  firstCalledId?: string | null;

  @Field(() => Int, {
    nullable: true,
    description: OPENED_VERSION,
  })
  expectedVersion?: number | null;
}
