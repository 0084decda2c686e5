import { Ctx, Field, ID, Int, ObjectType } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Day } from "../../platform/graphql/scalars.js";
import { ConferenceState } from "../conference/conference.entity.js";
import { participationById } from "../conference/conference.loaders.js";
import { Participation } from "../conference/participation.entity.js";

@ObjectType({ description: "What an administrator of the server sees of a conference." })
@guard(inherited)
export class ConferenceSummary {
  @Field(() => ID, { name: "conferenceId", description: "Identifier of the conference." })
  id!: string;
  @Field(() => String, { description: "Code of the series, for example HNCB." })
  seriesCode!: string;
  @Field(() => Int, { description: "Number of the conference in its series." })
  number!: number;
  @Field(() => String, { description: "Title of the conference." })
  title!: string;
  @Field(() => String, { description: "City where the conference takes place." })
  city!: string;
  @Field(() => Day, { description: "First day." })
  startsOn!: string;
  @Field(() => Day, { description: "Last day." })
  endsOn!: string;
  @Field(() => ConferenceState, { description: "The state of the conference." })
  state!: ConferenceState;
  @Field(() => Boolean, { description: "Whether the viewer may use `continueAsSecretariat` for this conference." })
  mayContinueAsSecretariat!: boolean;

  @Field(() => Boolean, {
    description: "Whether it has the rules with which `startRoundTable` begins, or a later version of them.",
  })
  isQuickMeeting!: boolean;
}

@ObjectType({ description: "An access code that somebody may know who had an earlier code of the viewer." })
@guard(inherited)
export class EarlierAccessCode {
  @Field(() => ID, { name: "accessCodeId", description: "Identifier for `revokeEarlierAccessCodes`." })
  id!: string;
  @Field(() => Date, { description: "When the code was issued." })
  issuedAt!: Date;
  @Field(() => Boolean, { description: "Whether it stands for the links in the person's mails." })
  isForMail!: boolean;
  @Field(() => String, { nullable: true, description: "For single sign-on, the linked address or subject." })
  identity!: string | null;
  participationId!: string;

  @Field(() => Participation, { description: "The person or hall screen that the code signs in." })
  async participation(@Ctx() context: Context): Promise<Participation> {
    return (await context.load(participationById, this.participationId))!;
  }
}
