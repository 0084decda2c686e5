import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for opening a conference." })
export class OpenConferenceInput {
  @Field(() => ID, { description: "The conference. It must be PLANNED." })
  conferenceId!: string;
}

@InputType({ description: "Input for closing a conference." })
export class CloseConferenceInput {
  @Field(() => ID, {
    description: "The conference. It must be IN_SESSION, and none of its round tables may be open or suspended.",
  })
  conferenceId!: string;
}

@InputType({ description: "Input for issuing an access code." })
export class IssueAccessCodeInput {
  @Field(() => ID, { description: "The participation of the person." })
  participationId!: string;

  @Field(() => Date, {
    nullable: true,
    description:
      "When the code expires, at most 366 days from now. By default 14 days after the conference, or from now if it is over.",
  })
  expiresAt?: Date | null;
}

@InputType({ description: "Input for issuing access codes to several people, for example to print their badges." })
export class IssueAccessCodesInput {
  @Field(() => [ID], { description: "The participations of 1 to 200 people. Each may occur once." })
  participationIds!: string[];

  @Field(() => Boolean, {
    defaultValue: false,
    description:
      "True: the new codes replace all existing codes and identity links of these people, and their sign-ins end. If you are one of them, the sign-in that sends this request continues. False: the existing codes remain valid.",
  })
  replace!: boolean;

  @Field(() => Date, {
    nullable: true,
    description:
      "When the codes expire, at most 366 days from now. By default 14 days after the conference, or from now if it is over.",
  })
  expiresAt?: Date | null;

  @Field(() => Boolean, {
    nullable: true,
    description: "True if the codes are printed on badges. Their owners then read so in `NewAccessCode.isForBadge`.",
  })
  isForBadges?: boolean | null;
}

@InputType({ description: "Input for replacing all access codes of a person." })
export class ReissueAccessCodeInput {
  @Field(() => ID, { description: "The participation of the person." })
  participationId!: string;

  @Field(() => Date, {
    nullable: true,
    description:
      "When the new code expires, at most 366 days from now. By default 14 days after the conference, or from now if it is over.",
  })
  expiresAt?: Date | null;
}

@InputType({ description: "Input for revoking all access codes of a person." })
export class RevokeAccessCodesInput {
  @Field(() => ID, { description: "The participation of the person." })
  participationId!: string;
}
