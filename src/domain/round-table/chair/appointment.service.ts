import { type EntityManager, In, IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId } from "../../../platform/graphql/input.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { holdStructure } from "../../conference/lock-conference.js";
import { Participation } from "../../conference/participation.entity.js";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import type { AccessCodeService } from "../../identity/access-code.service.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { QUOTAS } from "../../quotas.rules.js";
import { refuseState, refuseViewer, requireRoom } from "../../refusals.js";
import { Appointment, AppointmentRole } from "./appointment.entity.js";
import { isChairOf, presidingOfficerOf, reassignChair } from "./chair.service.js";
import { lockRoundTable, lockRoundTablesOf, lockRow, requireNoOpenBallot, type RoundTableAccess } from "../access.js";
import { requirePerson, revokeHallScreens } from "../hall-screens/hall-screen.service.js";
import { type RoundTable, RoundTableState } from "../round-table.entity.js";
import { AdmissionEndedEvent, AdmissionGrantedEvent } from "../round-table.events.js";
import { withdrawDelegates } from "../attendance/withdraw-delegates.js";

/** Runs when somebody was appointed, with the write lock of the round table. */
export type AppointmentHook = (tx: Transaction, roundTableId: string, role: AppointmentRole) => Promise<void>;

/** Lets the secretariat appoint people, end appointments and remove people from delegations. */
export class AppointmentService {
  constructor(
    private readonly transactions: Transactions,
    private readonly codes: AccessCodeService,
    private readonly onAppointment: AppointmentHook,
  ) {}

  /**
   * Appoints a participant of the conference to a function at the round table. Repeating it changes nothing. Throws
   * `InvalidState` if the person would become the presiding officer while a ballot is open, because a presiding officer
   * cannot vote and this person may have voted already. The secretariat can run the round table until the ballot is closed.
   */
  async appoint(
    viewer: Viewer,
    roundTableId: string,
    participationId: string,
    role: AppointmentRole,
  ): Promise<Appointment> {
    const [id, personId] = [requireId(roundTableId), requireId(participationId)];
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRoundTable(tx, viewer, id, "write");
      if (!admission.isSecretariat) refuseViewer("SECRETARIAT_ONLY", "Only the secretariat can appoint people.");
      const appointment = await appoint(tx, { roundTable, admission }, personId, role);
      await this.onAppointment(tx, id, role);
      return appointment;
    });
  }

  /**
   * Ends an appointment. The person's subscriptions to the round table end with this event. This also works while a ballot is
   * open and if the person presides, so that access can always be revoked at once. In that case the change of the presiding
   * officer is recorded and published. Votes already cast remain valid, and the new presiding officer cannot vote.
   */
  async endAppointment(viewer: Viewer, appointmentId: string): Promise<Appointment> {
    const id = requireId(appointmentId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: appointment, roundTable, admission } = await lockRow(tx, viewer, Appointment, id, "write");
      if (!admission.isSecretariat) refuseViewer("SECRETARIAT_ONLY", "Only the secretariat can end appointments.");
      await endAppointment(tx, this.codes, { roundTable, admission }, appointment);
      return tx.findOneByOrFail(Appointment, { id });
    });
  }

  /** Removes a person from a delegation, checks the person out everywhere and ends the person's subscriptions. */
  async withdrawDelegate(viewer: Viewer, delegateId: string): Promise<Delegate> {
    const id = requireId(delegateId);
    return this.transactions.run(viewer, async (tx) => {
      const seen = await tx.findOneBy(Delegate, { id });
      const actor =
        seen && (await tx.findOneBy(Participation, { accountId: viewer.accountId, conferenceId: seen.conferenceId }));
      if (!seen || !actor) return refuse(new NotFound());
      if (!actor.isSecretariat)
        refuseViewer("SECRETARIAT_ONLY", "Only the secretariat can remove people from delegations.");
      await holdStructure(tx, seen.conferenceId);
      const seats = await lockRoundTablesOf(tx, seen.delegationId);
      const roundTableIds = seats.map(({ roundTableId }) => roundTableId);
      for (const appointment of await appointmentsAsDelegates(tx, roundTableIds, [id]))
        await endAppointment(
          tx,
          this.codes,
          await lockRoundTable(tx, viewer, appointment.roundTableId, "write"),
          appointment,
        );
      await withdrawDelegates(tx, [id]);
      return tx.findOneByOrFail(Delegate, { id });
    });
  }
}

/** The round table must have the write lock. */
export async function appoint(
  tx: Transaction,
  { roundTable, admission }: RoundTableAccess,
  personId: string,
  role: AppointmentRole,
): Promise<Appointment> {
  const { id } = roundTable;
  const person = await tx.findOneBy(Participation, { id: personId, conferenceId: roundTable.conferenceId });
  if (!person) return refuse(new NotFound());
  await requirePerson(tx, personId);
  const existing: { id: string }[] = await tx.query(
    "SELECT id FROM appointment WHERE round_table_id = $1 AND participation_id = $2 AND role = $3 AND ended_at IS NULL",
    [id, personId, role],
  );
  if (existing[0]) return tx.findOneByOrFail(Appointment, { id: existing[0].id });
  const count = await tx.countBy(Appointment, { participationId: personId, endedAt: IsNull() });
  requireRoom("QUOTA_REACHED", count, QUOTAS.appointmentsOfPerson, "A person can have {quota} appointments.");
  if (role === AppointmentRole.FACILITATOR) await requireNoFacilitator(tx, id);
  const presiding = await presidingOfficerOf(tx, roundTable);
  if (role === AppointmentRole.FACILITATOR && presiding === null) await requireNoOpenBallot(tx, id, roundTable.state);
  const appointmentId = uuidv7();
  await tx.insert(Appointment, {
    id: appointmentId,
    roundTableId: id,
    participationId: personId,
    conferenceId: roundTable.conferenceId,
    role,
    endedAt: null,
    isInRecord: roundTable.state !== RoundTableState.CLOSED,
  });
  tx.publish(AdmissionGrantedEvent, id, { participationId: personId }, { rechecks: [person.accountId] });
  await reassignChair(tx, roundTable, presiding, admission);
  return tx.findOneByOrFail(Appointment, { id: appointmentId });
}

/** The round table must have the write lock. */
export async function endAppointment(
  tx: Transaction,
  codes: AccessCodeService,
  { roundTable, admission }: { roundTable: RoundTable; admission: { participationId: string } },
  appointment: Appointment,
): Promise<void> {
  if (appointment.endedAt) return;
  const presiding = await presidingOfficerOf(tx, roundTable);
  await tx.query("UPDATE appointment SET ended_at = clock_timestamp() WHERE id = $1", [appointment.id]);
  if (roundTable.state === RoundTableState.SCHEDULED)
    await tx.update(Appointment, { id: appointment.id }, { isInRecord: false });
  await reassignChair(tx, roundTable, presiding, admission);
  if (!(await isChairOf(tx, roundTable.id, appointment.participationId)))
    await revokeHallScreens(tx, codes, roundTable, appointment.participationId);
  const { roundTableId, participationId } = appointment;
  const { accountId } = await tx.findOneByOrFail(Participation, { id: participationId });
  tx.publish(AdmissionEndedEvent, roundTableId, { participationId }, { revokes: [accountId] });
}

/**
 * Returns the appointments that end when one of these delegates loses the seat at these round tables: the lead of a region that
 * has met in a split, and those in drafting groups, unless the person stays an officer of the round table that formed the group.
 */
export async function appointmentsAsDelegates(
  tx: EntityManager,
  roundTableIds: readonly string[],
  delegateIds: readonly string[],
): Promise<Appointment[]> {
  const rows: { id: string }[] = await tx.query(
    `WITH held AS (
       SELECT a.*, r.round_table_id AS parent_id, r.id IS NULL AND a.role = 'VICE_CHAIR'
         AND EXISTS (SELECT FROM agenda_item WHERE round_table_id = a.round_table_id AND plenary_item_id IS NOT NULL) AS is_lead
       FROM delegate d JOIN appointment a ON a.participation_id = d.participation_id AND a.ended_at IS NULL
       LEFT JOIN drafting_group g ON g.round_table_id = a.round_table_id LEFT JOIN recommendation r ON r.id = g.origin_id
       WHERE d.id = ANY($2) AND d.withdrawn_at IS NULL
     )
     SELECT id FROM held a WHERE is_lead AND round_table_id = ANY($1)
       OR parent_id IS NOT NULL AND (round_table_id = ANY($1) OR parent_id = ANY($1)) AND NOT EXISTS (
         SELECT FROM held p WHERE p.round_table_id = a.parent_id AND p.participation_id = a.participation_id
           AND NOT (p.is_lead AND p.round_table_id = ANY($1)))`,
    [roundTableIds, delegateIds],
  );
  return rows.length === 0
    ? []
    : tx.find(Appointment, { where: { id: In(rows.map(({ id }) => id)) }, order: { id: "ASC" } });
}

async function requireNoFacilitator(tx: EntityManager, roundTableId: string): Promise<void> {
  const existing: { id: string }[] = await tx.query(
    "SELECT id FROM appointment WHERE round_table_id = $1 AND role = 'FACILITATOR' AND ended_at IS NULL",
    [roundTableId],
  );
  if (existing.length > 0)
    refuseState(
      "HAS_FACILITATOR",
      "FACILITATOR",
      "This round table has a facilitator. End that appointment first.",
      existing,
    );
}
