import { reachable } from "../../platform/graphql/node.js";
import type { DomainModule } from "../domain-module.js";
import { isAdmitted, viewerRoleIn } from "./admission.policy.js";
import { AgendaItem } from "./agenda-items/agenda-item.entity.js";
import { AgendaMutations } from "./agenda-items/agenda.mutations.js";
import { AgendaService } from "./agenda-items/agenda.service.js";
import { Appointment, AppointmentRole } from "./chair/appointment.entity.js";
import { AppointmentService } from "./chair/appointment.service.js";
import { AttendanceCall, AttendanceEntry } from "./attendance/attendance-call.entity.js";
import { attendanceCallById } from "./attendance-call.loaders.js";
import { ChairRecord } from "./chair/chair-record.entity.js";
import { ChairMutations } from "./chair/chair.mutations.js";
import { ChairService } from "./chair/chair.service.js";
import { HallScreen } from "./hall-screens/hall-screen.entity.js";
import { HallScreenMutations } from "./hall-screens/hall-screen.mutations.js";
import { HallScreenService } from "./hall-screens/hall-screen.service.js";
import { ConferenceParticipantsResolver, ParticipationAppointmentsResolver } from "./participants.fields.js";
import { PresenceRecord } from "./attendance/presence-record.entity.js";
import { PresenceService } from "./attendance/presence.service.js";
import {
  AttendanceCallResolver,
  AttendanceEntryResolver,
  EarlyCheckInResolver,
  RoundTableQuorumResolver,
} from "./attendance/attendance-call.fields.js";
import { AttendanceCallService } from "./attendance/attendance-call.service.js";
import { RateCounter } from "./rate-counter.entity.js";
import { ReadMark } from "./read-marks/read-mark.entity.js";
import { RoundTable } from "./round-table.entity.js";
import { RoundTableResolver } from "./round-table.fields.js";
import { agendaItemById, appointmentById, roundTableById, seatById } from "./round-table.loaders.js";
import { RoundTableMutations } from "./round-table.mutations.js";
import { Seat } from "./seats/seat.entity.js";
import {
  AgendaItemResolver,
  AppointmentResolver,
  ConferenceRoundTablesResolver,
  SeatResolver,
  ViewerRoundTablesResolver,
} from "./seats/seat.fields.js";
import { SittingService } from "./sitting.service.js";
import * as roundTableEvents from "./round-table.events.js";

/** To a person who is not admitted, a round table looks like one that does not exist. */
export const roundTableModule: DomainModule = {
  entities: [
    RoundTable,
    Seat,
    Appointment,
    HallScreen,
    PresenceRecord,
    ChairRecord,
    AttendanceCall,
    AttendanceEntry,
    AgendaItem,
    RateCounter,
    ReadMark,
  ],
  events: [roundTableEvents],
  nodes: {
    agenda_item: reachable(agendaItemById, isAdmitted),
    appointment: reachable(
      appointmentById,
      async (context, row) =>
        (row.endedAt === null || (row.isInRecord && row.role !== AppointmentRole.OBSERVER)) && isAdmitted(context, row),
    ),
    roll_call: reachable(attendanceCallById, isAdmitted),
    round_table: reachable(roundTableById, (context, { id }) => isAdmitted(context, { roundTableId: id })),
    seat: reachable(seatById, isAdmitted),
  },
  resultTypes: {
    Appointment: reachable(
      appointmentById,
      async (context, { roundTableId }) => (await viewerRoleIn(context, roundTableId)) === "STAFF",
    ),
  },
  create: ({ transactions, codes, hooks: { onSittingEnd, onItemEnd, onItemReopen, onAppointment } }) => ({
    resolvers: [
      new RoundTableResolver(),
      new RoundTableMutations(
        new SittingService(transactions, onSittingEnd),
        new PresenceService(transactions),
        new AppointmentService(transactions, codes, onAppointment),
      ),
      new AgendaMutations(new AgendaService(transactions, onItemEnd, onItemReopen)),
      new ChairMutations(new ChairService(transactions), new AttendanceCallService(transactions)),
      new HallScreenMutations(new HallScreenService(transactions, codes)),
      new RoundTableQuorumResolver(),
      new AttendanceCallResolver(),
      new AttendanceEntryResolver(),
      new EarlyCheckInResolver(),
      new SeatResolver(),
      new AgendaItemResolver(),
      new AppointmentResolver(),
      new ConferenceParticipantsResolver(),
      new ParticipationAppointmentsResolver(),
      new ConferenceRoundTablesResolver(),
      new ViewerRoundTablesResolver(),
    ],
  }),
};
