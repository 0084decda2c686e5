import { Field, ID, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Day } from "../../platform/graphql/scalars.js";
import { ConferenceState } from "../conference/conference.entity.js";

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
}
