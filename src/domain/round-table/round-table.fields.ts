import { Arg, Ctx, FieldResolver, ID, Int, Query, Resolver, Root } from "type-graphql";
import { encodeCursor } from "../../event-log/cursor.js";
import { readHeads } from "../../event-log/journal.js";
import type { Context } from "../../platform/graphql/context.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { shareableFor } from "../../platform/graphql/read-plan.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Conference } from "../conference/conference.entity.js";
import { conferenceById, participationById, regionById } from "../conference/conference.loaders.js";
import { OPTIONAL_CONFERENCE } from "../conference/own-conference-ids.js";
import { Participation } from "../conference/participation.entity.js";
import { Region } from "../conference/regions/region.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { admissionOf, attributesAt, viewerRoleIn } from "./admission.policy.js";
import { AdmissionObject } from "./admission.types.js";
import { AgendaItem, AgendaItemState } from "./agenda-items/agenda-item.entity.js";
import { Appointment, AppointmentRole } from "./chair/appointment.entity.js";
import { RoundTable } from "./round-table.entity.js";
import * as load from "./round-table.loaders.js";
import { Seat } from "./seats/seat.entity.js";

@Resolver(() => RoundTable)
export class RoundTableResolver {
  @guard(signedIn)
  @shareableFor(attributesAt)
  @Query(() => RoundTable, {
    nullable: true,
    description: "One round table; null if it does not exist or if the viewer is not admitted to it.",
  })
  async roundTable(
    @Arg("id", () => ID, { description: "Identifier." }) id: string,
    @Ctx() context: Context,
  ): Promise<RoundTable | null> {
    if (!isUuid(id)) return null;
    const isAdmitted = (await viewerRoleIn(context, id.toLowerCase())) !== null;
    return isAdmitted ? context.load(load.roundTableById, id.toLowerCase()) : null;
  }

  @guard(signedIn)
  @Query(() => [RoundTable], { description: "The round tables to which the viewer is admitted, in order." })
  roundTables(
    @Arg("conferenceId", () => ID, OPTIONAL_CONFERENCE) conferenceId: string | null,
    @Ctx() context: Context,
  ): Promise<RoundTable[]> {
    return load.ownRoundTables(context, conferenceId);
  }

  @shareable
  @FieldResolver(() => String, {
    description:
      "The position in the event log that matches the data in this response. Subscribe with `after: liveCursor` to receive every later event exactly once.",
  })
  async liveCursor(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<string> {
    const [head] = await context.reader.read((tx) => readHeads(tx, [roundTable.id]));
    if (!head) throw new Error(`Round table ${roundTable.id} has no topic`);
    return encodeCursor({ ...head, seq: head.head });
  }

  @shareable
  @FieldResolver(() => String, {
    description: "The title in the given language, or in its original language if there is no translation.",
  })
  title(
    @Root() roundTable: RoundTable,
    @Arg("locale", () => Locale, { nullable: true, description: "The language; the original language if omitted." })
    locale: Locale | null,
  ): string {
    return textIn(locale, roundTable.title, roundTable.titleTranslations);
  }

  @shareable
  @FieldResolver(() => Conference, { description: "The conference." })
  async conference(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<Conference> {
    return (await context.load(conferenceById, roundTable.conferenceId))!;
  }

  @shareable
  @FieldResolver(() => Region, {
    nullable: true,
    description: "The region; null unless this is a regional round table.",
  })
  region(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<Region | null> | null {
    return roundTable.regionId === null ? null : context.load(regionById, roundTable.regionId);
  }

  @shareable
  @FieldResolver(() => Participation, {
    nullable: true,
    description: "The appointed facilitator; null if there is none.",
  })
  async facilitator(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<Participation | null> {
    const chair = (await context.load(load.appointmentsOf, roundTable.id)).find(
      (one) => one.role === AppointmentRole.FACILITATOR,
    );
    return chair ? context.load(participationById, chair.participationId) : null;
  }

  @shareable
  @FieldResolver(() => Participation, {
    nullable: true,
    description:
      "The person who presides now: the facilitator, unless a vice-chair has the chair. This person cannot vote. Null if the round table has neither.",
  })
  presidingOfficer(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<Participation | null> {
    return roundTable.presidingId
      ? context.load(participationById, roundTable.presidingId)
      : this.facilitator(roundTable, context);
  }

  @shareable
  @FieldResolver(() => [Appointment], { description: "The current appointments at this round table." })
  appointments(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<Appointment[]> {
    return context.load(load.appointmentsOf, roundTable.id);
  }

  @shareable
  @FieldResolver(() => [Seat], { description: "The current seats in the order of `Conference.delegations`." })
  seats(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<Seat[]> {
    return context.load(load.seatsOf, roundTable.id);
  }

  @shareable
  @FieldResolver(() => Int, { description: "Number of member delegations that are present." })
  async presentCount(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<number> {
    return (await context.load(load.quorumStatusByRoundTable, roundTable.id)).attendance.present;
  }

  @shareable
  @FieldResolver(() => [AgendaItem], { description: "The agenda items in order." })
  agendaItems(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<AgendaItem[]> {
    return context.load(load.agendaOf, roundTable.id);
  }

  @shareable
  @FieldResolver(() => AgendaItem, {
    nullable: true,
    description: "The agenda item that is UNDER_DISCUSSION; null if there is none.",
  })
  async currentAgendaItem(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<AgendaItem | null> {
    const agenda = await context.load(load.agendaOf, roundTable.id);
    return agenda.find(({ state }) => state === AgendaItemState.UNDER_DISCUSSION) ?? null;
  }

  @FieldResolver(() => AdmissionObject, { description: "The viewer's own admission to this round table." })
  async myAdmission(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<AdmissionObject> {
    const admission = (await admissionOf(context, roundTable.id))!;
    return new AdmissionObject(
      admission,
      admission.seat ? await context.load(delegationById, admission.seat.delegationId) : null,
    );
  }
}
