import { Field, ID, InputType, Int } from "type-graphql";

@InputType({ description: "Input for starting a simulated conference." })
export class StartRehearsalInput {
  @Field(() => Int, { defaultValue: 50, description: "Number of delegations, 5 to 196." })
  delegationCount!: number;

  @Field(() => Int, {
    defaultValue: 10,
    description: "How many times faster than a real conference the simulation runs, 1 to 50.",
  })
  speed!: number;

  @Field(() => Int, {
    defaultValue: 1,
    description: "Seed for random decisions, 0 or greater. The same seed gives the same simulation.",
  })
  seed!: number;

  @Field(() => Int, { defaultValue: 3, description: "Number of agenda items of each regional round table, 1 to 8." })
  agendaItemsPerRoundTable!: number;
}

@InputType({ description: "Input for stopping a simulated conference." })
export class StopRehearsalInput {
  @Field(() => ID, { description: "The simulated conference. It must be RUNNING." })
  rehearsalId!: string;
}
