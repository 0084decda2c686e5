import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Appointment } from "./chair/appointment.entity.js";
import type { AppointmentService } from "./chair/appointment.service.js";
import type { PresenceService } from "./attendance/presence.service.js";
import { RoundTable } from "./round-table.entity.js";
import { QuorumNotMet } from "./round-table.errors.js";
import {
  AppointInput,
  CancelRoundTableInput,
  CheckInInput,
  CheckOutInput,
  CloseRoundTableInput,
  EndAppointmentInput,
  OpenRoundTableInput,
  ResumeRoundTableInput,
  SuspendRoundTableInput,
  UndoRoundTableOpeningInput,
  WithdrawDelegateInput,
} from "./round-table.inputs.js";
import { Seat } from "./seats/seat.entity.js";
import type { SittingService } from "./sitting.service.js";

const OpenRoundTable = mutationResult(
  "openRoundTable",
  "The round table is open.",
  { roundTable: [RoundTable, "The round table, in its new state."] },
  [InvalidState, QuorumNotMet],
);

const UndoRoundTableOpening = mutationResult(
  "undoRoundTableOpening",
  "The round table is SCHEDULED again.",
  { roundTable: [RoundTable, "The round table, in its new state."] },
  [InvalidState],
);

const SuspendRoundTable = mutationResult(
  "suspendRoundTable",
  "The round table is suspended.",
  { roundTable: [RoundTable, "The round table, in its new state."] },
  [InvalidInput, InvalidState],
);

const ResumeRoundTable = mutationResult(
  "resumeRoundTable",
  "The round table is open again.",
  { roundTable: [RoundTable, "The round table, in its new state."] },
  [InvalidState],
);

const CloseRoundTable = mutationResult(
  "closeRoundTable",
  "The round table is closed.",
  { roundTable: [RoundTable, "The round table, in its new state."] },
  [InvalidState],
);

const CancelRoundTable = mutationResult(
  "cancelRoundTable",
  "The round table is cancelled.",
  { roundTable: [RoundTable, "The round table, in its new state."] },
  [InvalidState, InvalidInput],
);

const CheckIn = mutationResult(
  "checkIn",
  "The viewer is checked in.",
  { seat: [Seat, "The seat of the viewer's delegation."] },
  [InvalidState],
);

const CheckOut = mutationResult(
  "checkOut",
  "The viewer is checked out.",
  { seat: [Seat, "The seat of the viewer's delegation."] },
  [InvalidState],
);

const Appoint = mutationResult(
  "appoint",
  "The person is appointed.",
  { appointment: [Appointment, "The appointment."] },
  [InvalidState],
);

const EndAppointment = mutationResult("endAppointment", "The appointment has ended.", {
  appointment: [Appointment, "The appointment."],
});

const WithdrawDelegate = mutationResult("withdrawDelegate", "The person has left the delegation.", {
  delegate: [Delegate, "The delegate."],
});

/** Mutations of a round table: sittings, presence and who is admitted. */
@Resolver()
export class RoundTableMutations {
  constructor(
    private readonly sittings: SittingService,
    private readonly presence: PresenceService,
    private readonly appointments: AppointmentService,
  ) {}

  @mutation(
    OpenRoundTable,
    "Opens a round table. The conference must be IN_SESSION. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async openRoundTable(
    @input(OpenRoundTableInput) { roundTableId }: OpenRoundTableInput,
    @currentViewer viewer: Viewer,
  ) {
    return OpenRoundTable.success({ roundTable: await this.sittings.open(viewer, roundTableId) });
  }

  @mutation(
    UndoRoundTableOpening,
    "Undoes openRoundTable. The agenda item under discussion becomes PENDING again, and delegations stay checked in. This is possible until a ballot is opened, a delegation gets the floor, or an agenda item is closed or deferred. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async undoRoundTableOpening(
    @input(UndoRoundTableOpeningInput) { roundTableId }: UndoRoundTableOpeningInput,
    @currentViewer viewer: Viewer,
  ) {
    return UndoRoundTableOpening.success({ roundTable: await this.sittings.undoOpening(viewer, roundTableId) });
  }

  @mutation(
    SuspendRoundTable,
    "Suspends an open round table, for a break or until the next sitting. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async suspendRoundTable(
    @input(SuspendRoundTableInput) { roundTableId, resumesAt, endsSitting }: SuspendRoundTableInput,
    @currentViewer viewer: Viewer,
  ) {
    return SuspendRoundTable.success({
      roundTable: await this.sittings.suspend(viewer, roundTableId, resumesAt ?? null, endsSitting),
    });
  }

  @mutation(
    ResumeRoundTable,
    "Resumes a suspended round table. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async resumeRoundTable(
    @input(ResumeRoundTableInput) { roundTableId }: ResumeRoundTableInput,
    @currentViewer viewer: Viewer,
  ) {
    return ResumeRoundTable.success({ roundTable: await this.sittings.resume(viewer, roundTableId) });
  }

  @mutation(
    CloseRoundTable,
    "Closes a round table. The agenda item under discussion becomes PENDING again. Open polls close too, and the results of those below their `requiredAnswerCount` stay hidden for good. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async closeRoundTable(
    @input(CloseRoundTableInput) { roundTableId }: CloseRoundTableInput,
    @currentViewer viewer: Viewer,
  ) {
    return CloseRoundTable.success({ roundTable: await this.sittings.close(viewer, roundTableId) });
  }

  @mutation(
    CancelRoundTable,
    "Cancels a SCHEDULED round table. Open polls close too, and the results of those below their `requiredAnswerCount` stay hidden for good. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async cancelRoundTable(
    @input(CancelRoundTableInput) { roundTableId, reason }: CancelRoundTableInput,
    @currentViewer viewer: Viewer,
  ) {
    return CancelRoundTable.success({ roundTable: await this.sittings.cancel(viewer, roundTableId, reason) });
  }

  @mutation(CheckIn, "Checks the viewer in at the seat of the viewer's delegation.")
  async checkIn(@input(CheckInInput) { roundTableId }: CheckInInput, @currentViewer viewer: Viewer) {
    return CheckIn.success({ seat: await this.presence.checkIn(viewer, roundTableId) });
  }

  @mutation(CheckOut, "Checks the viewer out.")
  async checkOut(@input(CheckOutInput) { roundTableId }: CheckOutInput, @currentViewer viewer: Viewer) {
    return CheckOut.success({ seat: await this.presence.checkOut(viewer, roundTableId) });
  }

  @mutation(
    Appoint,
    "Appoints a participant to a function at a round table. Only the secretariat may do this. While a ballot is open, an appointment cannot change who presides.",
  )
  async appoint(
    @input(AppointInput) { roundTableId, participationId, role }: AppointInput,
    @currentViewer viewer: Viewer,
  ) {
    return Appoint.success({
      appointment: await this.appointments.appoint(viewer, roundTableId, participationId, role),
    });
  }

  @mutation(
    EndAppointment,
    "Ends an appointment, even while a ballot is open. The person's subscriptions to the round table end with this event. Access codes for hall screens that the person created stop working if the person is no longer facilitator or vice-chair. Only the secretariat may do this.",
  )
  async endAppointment(
    @input(EndAppointmentInput) { appointmentId }: EndAppointmentInput,
    @currentViewer viewer: Viewer,
  ) {
    return EndAppointment.success({ appointment: await this.appointments.endAppointment(viewer, appointmentId) });
  }

  @mutation(
    WithdrawDelegate,
    "Removes a person from a delegation, even while a ballot is open. The person's subscriptions to the delegation's round tables end with this event, and so does the lead of a region or a drafting group. Without another function, the person cannot sign in until the secretariat gives one back. If the person is the head, the delegation has no head until another delegate becomes its head. Only the secretariat may do this.",
  )
  async withdrawDelegate(
    @input(WithdrawDelegateInput) { delegateId }: WithdrawDelegateInput,
    @currentViewer viewer: Viewer,
  ) {
    const delegate = await this.appointments.withdrawDelegate(viewer, delegateId);
    return WithdrawDelegate.success({ delegate });
  }
}
