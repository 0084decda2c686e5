import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for continuing as the secretariat of a conference." })
export class ContinueAsSecretariatInput {
  @Field(() => ID, { description: "A conference that the viewer has imported." })
  conferenceId!: string;

  @Field(() => String, {
    nullable: true,
    description: "A secret with which this device can continue later, as in `startRoundTable`.",
  })
  starterSecret?: string | null;
}

@InputType({ description: "Input for revoking the codes from before a handover." })
export class RevokeEarlierAccessCodesInput {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => [ID], {
    nullable: true,
    description: "Codes in `Conference.earlierAccessCodes`; by default all. Those that it does not list are skipped.",
  })
  accessCodeIds?: string[] | null;
}
