import { Field, ID, InputType, Int } from "type-graphql";

@InputType({ description: "The input of lockBallot." })
export class LockBallotInput {
  @Field(() => ID, { description: "The ballot. It must be OPEN." })
  ballotId!: string;

  @Field(() => Int, {
    nullable: true,
    description: "Length of the countdown in seconds, from 3 to 600. If omitted, the rule set decides.",
  })
  seconds?: number | null;
}

@InputType({ description: "The input of stopCountdown." })
export class StopCountdownInput {
  @Field(() => ID, { description: "The ballot. If it is OPEN, nothing changes." })
  ballotId!: string;
}

@InputType({ description: "The input of extendBallot." })
export class ExtendBallotInput {
  @Field(() => ID, { description: "The ballot. It must be OPEN." })
  ballotId!: string;

  @Field(() => Int, { description: "Number of seconds to add, from 1 to 3600." })
  seconds!: number;
}
