import { Field, ID, InputType } from "type-graphql";
import { AppointmentRole } from "./chair/appointment.entity.js";

@InputType({ description: "Input for opening a round table." })
export class OpenRoundTableInput {
  @Field(() => ID, { description: "The round table. It must be SCHEDULED." })
  roundTableId!: string;
}

@InputType({ description: "Input for undoing the opening of a round table." })
export class UndoRoundTableOpeningInput {
  @Field(() => ID, { description: "The round table. It must be OPEN." })
  roundTableId!: string;
}

@InputType({ description: "Input for suspending a round table." })
export class SuspendRoundTableInput {
  @Field(() => ID, { description: "The round table. It must be OPEN and have no open ballot." })
  roundTableId!: string;

  @Field(() => Date, {
    nullable: true,
    description:
      "When the sitting is expected to resume, at most 30 days ahead. Everybody sees this time, but the chair resumes the sitting.",
  })
  resumesAt?: Date | null;

  @Field(() => Boolean, {
    defaultValue: false,
    description:
      "Whether the sitting ends, and not only for a break. Everybody is then checked out, and people check in again for the next sitting.",
  })
  endsSitting!: boolean;
}

@InputType({ description: "Input for resuming a round table." })
export class ResumeRoundTableInput {
  @Field(() => ID, { description: "The round table. It must be SUSPENDED." })
  roundTableId!: string;
}

@InputType({ description: "Input for closing a round table." })
export class CloseRoundTableInput {
  @Field(() => ID, { description: "The round table. It must be OPEN and have no open ballot." })
  roundTableId!: string;
}

@InputType({ description: "Input for cancelling a round table." })
export class CancelRoundTableInput {
  @Field(() => ID, { description: "The round table. It must be SCHEDULED." })
  roundTableId!: string;

  @Field(() => String, { description: "The reason, which participants can read. Up to 500 characters." })
  reason!: string;
}

@InputType({ description: "Input for checking in at a round table." })
export class CheckInInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;
}

@InputType({ description: "Input for checking out of a round table." })
export class CheckOutInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;
}

@InputType({ description: "Input for appointing a person to a function at a round table." })
export class AppointInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;

  @Field(() => ID, { description: "The person's participation in the same conference." })
  participationId!: string;

  @Field(() => AppointmentRole, { description: "The function." })
  role!: AppointmentRole;
}

@InputType({ description: "Input for ending an appointment." })
export class EndAppointmentInput {
  @Field(() => ID, { description: "The appointment." })
  appointmentId!: string;
}

@InputType({ description: "Input for removing a person from a delegation." })
export class WithdrawDelegateInput {
  @Field(() => ID, { description: "The delegate." })
  delegateId!: string;
}
