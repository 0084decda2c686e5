import { Args, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import { connectionOf, loadPage, type Page, PageArgs } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { guard, type Policy } from "../../platform/graphql/policy.js";
import { Conference } from "../conference/conference.entity.js";
import { participationById, participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { Participation } from "../conference/participation.entity.js";
import { Appointment } from "./chair/appointment.entity.js";
import { appointmentsByParticipation } from "./round-table.loaders.js";

const ParticipationConnection = connectionOf(Participation, "Participation");

const secretariatOnly: Policy<Conference> = {
  name: "maySeeParticipants",
  otherwise: "null",
  check: async (context, { id }) => mayManage(await participationIn(context, id)),
};

/** Only the person and the secretariat, because other viewers may not be admitted to the round tables concerned. */
const selfOrSecretariat: Policy<Participation> = {
  name: "maySeeAppointments",
  otherwise: "null",
  check: async (context, { id, conferenceId }) => {
    const own = await participationIn(context, conferenceId);
    return own?.id === id || mayManage(own);
  },
};

@Resolver(() => Conference)
export class ConferenceParticipantsResolver {
  @guard(secretariatOnly)
  @FieldResolver(() => ParticipationConnection, {
    nullable: true,
    description:
      "All participants in the order of their enrolment, without hall screens, programs and people who were anonymised; null unless the viewer belongs to the secretariat.",
  })
  participants(
    @Root() conference: Conference,
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<Participation>> {
    // Sorting by id (UUIDv7) sorts by the time of enrolment.
    return loadPage(context, args, {
      name: "Conference.participants",
      from: `participation item WHERE conference_id = $1 AND api_token_id IS NULL
        AND NOT EXISTS (SELECT FROM hall_screen WHERE participation_id = item.id)
        AND NOT EXISTS (SELECT FROM personal_data_record WHERE subject_id = item.id AND kind = 'PERSON_ANONYMISED')`,
      parameters: [conference.id],
      byId: participationById,
    });
  }
}

@Resolver(() => Participation)
export class ParticipationAppointmentsResolver {
  @guard(selfOrSecretariat)
  @FieldResolver(() => [Appointment], {
    nullable: true,
    description:
      "The person's current functions at round tables; null unless the viewer is this person or belongs to the secretariat.",
  })
  appointments(@Root() participation: Participation, @Ctx() context: Context): Promise<Appointment[]> {
    return context.load(appointmentsByParticipation, participation.id);
  }
}
