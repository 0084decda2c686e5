import { Field, ID, InputType, Int } from "type-graphql";

@InputType({ description: "Input for showing an idea or a topic. With neither, nothing is shown." })
export class ShowInBreakoutInput {
  @Field(() => ID, { description: "The breakout. It must be open, unless nothing is to be shown." })
  breakoutId!: string;

  @Field(() => ID, { nullable: true, description: "An idea of the breakout." })
  ideaId?: string | null;

  @Field(() => ID, { nullable: true, description: "A topic of the breakout, instead of an idea." })
  topicId?: string | null;
}

@InputType({ description: "Input for setting the timer of a breakout." })
export class SetBreakoutTimerInput {
  @Field(() => ID, { description: "The breakout. It must be open." })
  breakoutId!: string;

  @Field(() => Int, { description: "The time from now in seconds, from 1 to 3600." })
  seconds!: number;
}

@InputType({ description: "Input for extending the timer of a breakout." })
export class ExtendBreakoutTimerInput {
  @Field(() => ID, { description: "The breakout. It must have a timer." })
  breakoutId!: string;

  @Field(() => Int, { description: "The number of seconds to add, from 1 to 3600." })
  seconds!: number;
}

@InputType({ description: "Input for stopping the timer of a breakout." })
export class StopBreakoutTimerInput {
  @Field(() => ID, { description: "The breakout." })
  breakoutId!: string;
}
