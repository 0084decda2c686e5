import { Field, Float, ID, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { RehearsalState } from "./rehearsal.enums.js";

/** The settings of a simulated conference; see `StartRehearsalInput`. */
export interface RehearsalSettings {
  readonly delegationCount: number;
  readonly speed: number;
  readonly seed: number;
  readonly agendaItemsPerRoundTable: number;
}

@ObjectType({
  description: "An access code with which you can sign in to a simulated conference, to watch it or to take part.",
})
@guard(inherited)
export class RehearsalAccess {
  @Field(() => String, { description: "The role that the code gives, as English text." })
  role!: string;

  @Field(() => String, { description: "The access code. It works only for the simulated conference." })
  accessCode!: string;
}

@ObjectType({ description: "A simulated conference. The server runs it automatically through its own public API." })
@guard(inherited)
export class Rehearsal {
  @Field(() => ID, { description: "Identifier. It is valid until the server stops." })
  id!: string;

  @Field(() => RehearsalState, { description: "The state of the simulation." })
  state!: RehearsalState;

  @Field(() => Int, { description: "Number of delegations." })
  delegationCount!: number;

  @Field(() => Int, { description: "How many times faster than a real conference the simulation runs." })
  speed!: number;

  @Field(() => Int, { description: "Seed for random decisions. The same seed gives the same simulation." })
  seed!: number;

  @Field(() => Int, { description: "Number of agenda items of each regional round table." })
  agendaItemsPerRoundTable!: number;

  @Field(() => Int, { description: "Number of mutations that the simulation has sent so far." })
  mutationCount!: number;

  @Field(() => Float, { description: "Approximate progress, from 0 to 1." })
  progress!: number;

  @Field(() => String, { description: "The latest event, or the reason why the simulation ended, as English text." })
  message!: string;

  @Field(() => Int, {
    description: "Number of unexpected errors. Domain errors that also occur at a real conference do not count.",
  })
  errorCount!: number;

  @Field(() => Date, { description: "When the simulation started." })
  startedAt!: Date;

  @Field(() => Date, { nullable: true, description: "When the simulation ended; null while it is running." })
  endedAt!: Date | null;

  @Field(() => [RehearsalAccess], {
    description:
      "Access codes of the chairs, the secretariat and, for each region, the head of one delegation that the simulation does not control.",
  })
  access!: readonly RehearsalAccess[];

  conferenceId!: string | null;
}
