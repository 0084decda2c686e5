import { Ctx, FieldResolver, Query, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { InvalidInput, InvalidState, NotEntitled } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, notRepeatable } from "../../platform/graphql/mutation.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { conferenceById } from "../../domain/conference/conference.loaders.js";
import { currentViewer, type Viewer, viewerOf } from "../../domain/identity/viewer.policy.js";
import { RehearsalUnavailable } from "./rehearsal.errors.js";
import { StartRehearsalInput, StopRehearsalInput } from "./rehearsal.inputs.js";
import type { RehearsalService } from "./rehearsal.service.js";
import { Rehearsal } from "./rehearsal.types.js";

const StartRehearsal = mutationResult(
  "startRehearsal",
  "The simulated conference was started.",
  { rehearsal: [Rehearsal, "The simulated conference."] },
  { only: [NotEntitled, InvalidInput, InvalidState, RehearsalUnavailable] },
);

const StopRehearsal = mutationResult(
  "stopRehearsal",
  "The simulated conference was stopped. Its data up to this point remains.",
  { rehearsal: [Rehearsal, "The simulated conference."] },
  [InvalidState, RehearsalUnavailable],
);

@Resolver(() => Rehearsal)
export class RehearsalResolver {
  constructor(private readonly rehearsals: RehearsalService) {}

  @guard(signedIn)
  @Query(() => Rehearsal, {
    name: "rehearsal",
    nullable: true,
    description:
      "The simulated conference that is running or ran last; null if there was none. Only administrators and the secretariat of a demo conference may see it; null for others, and on servers without demo data.",
  })
  current(@Ctx() context: Context): Promise<Rehearsal | null> {
    return this.rehearsals.current(viewerOf(context));
  }

  @FieldResolver(() => Conference, {
    nullable: true,
    description: "The conference that was created for the simulation; null until it exists.",
  })
  conference(@Root() { conferenceId }: Rehearsal, @Ctx() context: Context): Promise<Conference | null> | null {
    return conferenceId === null ? null : context.load(conferenceById, conferenceId);
  }

  @notRepeatable("the simulation is a process of one server, outside of the database")
  @mutation(
    StartRehearsal,
    "Creates a simulated conference and runs it through the public API. Only one can run at a time. Only administrators and the secretariat of a demo conference may do this. The server needs demo data.",
  )
  async startRehearsal(@input(StartRehearsalInput) input: StartRehearsalInput, @currentViewer viewer: Viewer) {
    return StartRehearsal.success({ rehearsal: await this.rehearsals.start(viewer, input) });
  }

  @notRepeatable("the simulation is a process of one server, outside of the database")
  @mutation(
    StopRehearsal,
    "Stops a simulated conference. Only administrators and the secretariat of a demo conference may do this. The server needs demo data.",
  )
  async stopRehearsal(@input(StopRehearsalInput) { rehearsalId }: StopRehearsalInput, @currentViewer viewer: Viewer) {
    return StopRehearsal.success({ rehearsal: await this.rehearsals.stop(viewer, rehearsalId) });
  }
}
