import { type EntityManager, IsNull } from "typeorm";
import type { EventClass } from "../../../event-log/declared-event.js";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId } from "../../../platform/graphql/input.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseState, refuseViewer } from "../../refusals.js";
import { isChair } from "../admission.policy.js";
import { Appointment, AppointmentRole } from "./appointment.entity.js";
import { lockRoundTable, requireChair, requireNoOpenBallot, requireNotOver } from "../access.js";
import { ChairRecord } from "./chair-record.entity.js";
import { RoundTable, RoundTableState } from "../round-table.entity.js";
import { ChairHandedOverEvent, ChairTakenEvent } from "../round-table.events.js";

const CHAIRS: readonly AppointmentRole[] = [AppointmentRole.FACILITATOR, AppointmentRole.VICE_CHAIR];

/**
 * Changes who presides: the facilitator, unless a vice-chair has the chair. The presiding officer cannot vote, so the chair
 * cannot be taken or handed over while a ballot is open. It can still change then if the appointment of the presiding
 * officer ends. The facilitator and all vice-chairs may run the sitting, whether they preside or not.
 */
export class ChairService {
  constructor(private readonly transactions: Transactions) {}

  /** Gives the chair to the viewer, who must be facilitator or vice-chair. Repeating it changes nothing. */
  async take(viewer: Viewer, roundTableId: string): Promise<RoundTable> {
    const id = requireId(roundTableId);
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRoundTable(tx, viewer, id, "write");
      if (!isChair(admission)) refuseViewer("NOT_A_CHAIR", "Only the facilitator or a vice-chair can take the chair.");
      if (admission.isPresiding) return roundTable;
      requireNotOver(roundTable);
      await requireNoOpenBallot(tx, id, roundTable.state);
      const change = {
        participationId: admission.participationId,
        previousId: await presidingOfficerOf(tx, roundTable),
      };
      await setPresidingOfficer(tx, roundTable, change, admission, ChairTakenEvent);
      return tx.findOneByOrFail(RoundTable, { id });
    });
  }

  /**
   * Gives the chair to the person appointed as facilitator or vice-chair, or back to the facilitator if there is no
   * `appointmentId`. Repeating it changes nothing.
   */
  async handOver(viewer: Viewer, roundTableId: string, appointmentId?: string | null): Promise<RoundTable> {
    const id = requireId(roundTableId);
    const toId = appointmentId == null ? null : requireId(appointmentId);
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRoundTable(tx, viewer, id, "write");
      requireChair(admission, "Handing over the chair");
      requireNotOver(roundTable);
      const facilitator = { roundTableId: id, role: AppointmentRole.FACILITATOR, endedAt: IsNull() };
      const to = await tx.findOneBy(Appointment, toId === null ? facilitator : { id: toId, roundTableId: id });
      if (toId !== null && (!to || to.endedAt)) return refuse(new NotFound());
      if (to && !CHAIRS.includes(to.role))
        refuseState(
          "NOT_A_CHAIR",
          to.role,
          `Only a facilitator or vice-chair can receive the chair, not a ${to.role}.`,
          [to],
        );
      const participationId = to?.participationId ?? null;
      const change = { participationId, previousId: await presidingOfficerOf(tx, roundTable) };
      if (change.previousId === change.participationId) return roundTable;
      await requireNoOpenBallot(tx, id, roundTable.state);
      await setPresidingOfficer(tx, roundTable, change, admission, ChairHandedOverEvent);
      return tx.findOneByOrFail(RoundTable, { id });
    });
  }
}

/**
 * Updates the presiding officer after appointments have changed. A vice-chair keeps the chair while still appointed as one;
 * otherwise the current facilitator presides.
 */
export async function reassignChair(
  tx: Transaction,
  roundTable: RoundTable,
  previousId: string | null,
  by: { readonly participationId: string },
): Promise<void> {
  const { id, presidingId } = roundTable;
  const nextId = presidingId && (await isChairOf(tx, id, presidingId)) ? presidingId : await facilitatorOf(tx, id);
  if (nextId !== previousId)
    await setPresidingOfficer(tx, roundTable, { participationId: nextId, previousId }, by, ChairHandedOverEvent);
}

export async function isChairOf(tx: EntityManager, roundTableId: string, participationId: string): Promise<boolean> {
  const rows: unknown[] = await tx.query(
    "SELECT FROM appointment WHERE round_table_id = $1 AND participation_id = $2 AND ended_at IS NULL AND role IN ('FACILITATOR', 'VICE_CHAIR')",
    [roundTableId, participationId],
  );
  return rows.length > 0;
}

/** A change of who presides. */
interface ChairChange {
  readonly participationId: string | null;
  readonly previousId: string | null;
}

async function setPresidingOfficer(
  tx: Transaction,
  roundTable: RoundTable,
  { participationId, previousId }: ChairChange,
  by: { readonly participationId: string },
  kind: EventClass<ChairTakenEvent["payload"]>,
): Promise<void> {
  const facilitatorId = await facilitatorOf(tx, roundTable.id);
  // Null means that the facilitator presides. It then also applies to the next facilitator.
  const presidingId = participationId === facilitatorId ? null : participationId;
  await tx.update(RoundTable, { id: roundTable.id }, { presidingId });
  // Appointments can change after the close, but nobody takes the chair then.
  // A facilitator who is appointed before the opening presides from the start, like one in a conference file.
  const isFromStart =
    roundTable.state === RoundTableState.SCHEDULED &&
    presidingId === null &&
    !(await tx.existsBy(ChairRecord, { roundTableId: roundTable.id }));
  if (roundTable.state !== RoundTableState.CLOSED && !isFromStart)
    await tx.query(
      `INSERT INTO chair_record (id, round_table_id, conference_id, number, participation_id, recorded_by_id)
     SELECT $1, $2, $3, coalesce(max(number), 0) + 1, $4, $5 FROM chair_record WHERE round_table_id = $2`,
      [uuidv7(), roundTable.id, roundTable.conferenceId, participationId, by.participationId],
    );
  tx.publish(kind, roundTable.id, { participationId, previousId });
}

export async function presidingOfficerOf(tx: EntityManager, roundTable: RoundTable): Promise<string | null> {
  return roundTable.presidingId ?? facilitatorOf(tx, roundTable.id);
}

async function facilitatorOf(tx: EntityManager, roundTableId: string): Promise<string | null> {
  const [row]: { participation_id: string }[] = await tx.query(
    "SELECT participation_id FROM appointment WHERE round_table_id = $1 AND role = 'FACILITATOR' AND ended_at IS NULL",
    [roundTableId],
  );
  return row?.participation_id ?? null;
}
