import { Field, Int, ObjectType, registerEnumType } from "type-graphql";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { CHECKS } from "../../../verification/recount/findings.js";

/** An enum with the names of all checks. */
export const RecountCheck = Object.fromEntries(Object.keys(CHECKS).map((name) => [name, name]));
registerEnumType(RecountCheck, {
  name: "RecountCheck",
  description: "A check that is part of every recount.",
  valuesConfig: Object.fromEntries(Object.entries(CHECKS).map(([name, description]) => [name, { description }])),
});

@ObjectType({
  description:
    "A difference between a stored decision and the stored votes. It contains only counts and hashes, and names no delegation.",
})
@guard(inherited)
export class RecountFinding {
  @Field(() => RecountCheck, { description: "The check that found the difference." })
  check!: string;
  @Field(() => String, { description: "The value that the recount calculated (English)." })
  expected!: string;
  @Field(() => String, { description: "The value that is stored (English)." })
  found!: string;
}

@ObjectType({
  description: "The recount of one ballot from its stored votes, made by a second implementation of the rules.",
})
@guard(inherited)
export class BallotRecount {
  ballotId!: string;
  @Field(() => Boolean, { description: "Whether the recount found no difference." })
  isConsistent!: boolean;
  @Field(() => [RecountFinding], { description: "The differences; empty if there are none." })
  findings!: RecountFinding[];
  @Field(() => [String], {
    description:
      "What the recount could not check and why, and whether the ballot had no eligible delegation (English).",
  })
  notes!: string[];
}

@ObjectType({ description: "The recount of all ballots of a conference that were closed and counted." })
@guard(inherited)
export class Recount {
  @Field(() => Boolean, {
    description: "Whether the recount found no difference in any ballot, including those on motions.",
  })
  isConsistent!: boolean;
  @Field(() => Int, { description: "The number of decisions on texts and amendments." })
  decisionCount!: number;
  @Field(() => [BallotRecount], { description: "The recounted ballots, in the order in which they were opened." })
  ballots!: BallotRecount[];
  @Field(() => [BallotRecount], { description: "The same for the ballots on motions, which `ballots` leaves out." })
  motions!: BallotRecount[];
}
