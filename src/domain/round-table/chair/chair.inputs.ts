import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "The result of an attendance call for one delegation." })
class AttendanceEntryInput {
  @Field(() => ID, {
    description: "The delegation. It must have a seat at the round table or, for `correctsAttendance`, have had one.",
  })
  delegationId!: string;

  @Field(() => Boolean, { description: "Whether the delegation is present." })
  isPresent!: boolean;

  @Field(() => String, { nullable: true, description: "An optional remark, up to 200 characters." })
  note?: string | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "With `isPresent: false`: the check-in that last made the delegation present was a mistake, and leaves the attendance. Earlier ones stay. Refused if the delegation has since acted itself, or been eligible in a ballot, at this round table.",
  })
  correctsAttendance?: boolean | null;
}

@InputType({ description: "Input for taking the chair of a round table." })
export class TakeChairInput {
  @Field(() => ID, { description: "The round table. It must have no open ballot." })
  roundTableId!: string;
}

@InputType({ description: "Input for handing over the chair of a round table." })
export class HandOverChairInput {
  @Field(() => ID, { description: "The round table. It must have no open ballot." })
  roundTableId!: string;

  @Field(() => ID, {
    nullable: true,
    description:
      "The appointment, as facilitator or vice-chair, of the person who receives the chair. If omitted, the facilitator receives it, or nobody if there is no facilitator.",
  })
  appointmentId?: string | null;
}

@InputType({ description: "Input for recording an attendance call." })
export class CallAttendanceInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;

  @Field(() => [AttendanceEntryInput], {
    description:
      "The delegations that were called, up to 400. Unless the round table is open, the check-ins of earlier days end first; before its opening, an empty list does only that. Other delegations stay as they are.",
  })
  entries!: AttendanceEntryInput[];
}
