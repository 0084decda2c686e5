import { Field, ID, InputType } from "type-graphql";
import { AppointmentRole } from "../../round-table/chair/appointment.entity.js";
import { DRY_RUN } from "../consequences.types.js";

@InputType({ description: "A function at a round table." })
export class StaffAppointmentInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;

  @Field(() => AppointmentRole, { description: "The function." })
  role!: AppointmentRole;
}

@InputType({ description: "Input for adding a person to the staff. The person needs at least one function." })
export class AddStaffInput {
  @Field(() => ID, { description: "The conference. Its staff can have 500 people, with those who have left." })
  conferenceId!: string;

  @Field(() => String, { description: "The name, up to 200 characters." })
  name!: string;

  @Field(() => Boolean, { defaultValue: false, description: "Whether the person belongs to the secretariat." })
  isSecretariat!: boolean;

  @Field(() => Boolean, { defaultValue: false, description: "Whether the person decides on credentials." })
  isCredentialsOfficer!: boolean;

  @Field(() => [StaffAppointmentInput], { defaultValue: [], description: "The person's functions at round tables." })
  appointments!: StaffAppointmentInput[];

  @Field(() => [ID], {
    nullable: true,
    description: "The round tables at which the person is a translator; see `assignTranslator`.",
  })
  translatedRoundTableIds?: string[] | null;
}

@InputType({
  description:
    "Input for letting a participant join or leave the secretariat. Use `correctName`, `appoint` and `appointCredentialsOfficer` for the rest.",
})
export class ChangeStaffInput {
  @Field(() => ID, { description: "The person. Nobody can take themselves out of the secretariat." })
  participationId!: string;

  @Field(() => Boolean, { description: "Whether the person belongs to the secretariat." })
  isSecretariat!: boolean;
}

@InputType({ description: "Input for removing a person from the staff." })
export class RemoveStaffInput {
  @Field(() => ID, { description: "The person. Nobody can remove themselves." })
  participationId!: string;

  @Field(() => Boolean, DRY_RUN)
  dryRun!: boolean;
}
