import { Field, ID, InputType } from "type-graphql";
import { BilateralPriority } from "./bilateral-request.entity.js";

@InputType({ description: "Input for asking a delegation for a bilateral meeting." })
export class RequestBilateralMeetingInput {
  @Field(() => ID, { description: "The other delegation." })
  delegationId!: string;

  @Field(() => BilateralPriority, {
    defaultValue: BilateralPriority.WISH,
    description: "How important the meeting is. It has no effect if the other delegation has already asked.",
  })
  priority!: BilateralPriority;
}

@InputType({ description: "Input for answering the request of another delegation." })
export class AnswerBilateralRequestInput {
  @Field(() => ID, { description: "The delegation that has asked." })
  delegationId!: string;

  @Field(() => Boolean, { description: "Whether the viewer's delegation accepts. Otherwise it declines." })
  isAccepted!: boolean;
}

@InputType({ description: "Input for withdrawing a request for a bilateral meeting." })
export class WithdrawBilateralRequestInput {
  @Field(() => ID, { description: "The delegation that was asked." })
  delegationId!: string;
}

@InputType({ description: "Input for arranging the bilateral meetings of a conference." })
export class ArrangeBilateralMeetingsInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;
}
