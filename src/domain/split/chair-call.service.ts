import { type FindOptionsWhere, IsNull, Not } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { requireStaff } from "../breakout/breakout.policy.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { RATES } from "../quotas.rules.js";
import { refuseInput, refuseState, refuseViewer } from "../refusals.js";
import { lockRoundTable, requireNotOver } from "../round-table/access.js";
import type { Admission } from "../round-table/admission.policy.js";
import { AppointmentRole } from "../round-table/chair/appointment.entity.js";
import { limitRate } from "../round-table/limit-rate.js";
import { requireCheckedIn } from "../round-table/attendance/presence.service.js";
import type { RoundTable } from "../round-table/round-table.entity.js";
import { Seat } from "../round-table/seats/seat.entity.js";
import { CallReason } from "../round-table/seats/seat.enums.js";
import { ChairCallChangedEvent } from "./split.events.js";
import type { CallChairInput } from "./split.inputs.js";

/** Lets the delegations of a region reach the chair, who sits at the wall. A seat has one call. */
export class ChairCallService {
  constructor(private readonly transactions: Transactions) {}

  call(viewer: Viewer, { roundTableId: id, reason, delegationId }: CallChairInput): Promise<RoundTable> {
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission } = await lockRoundTable(tx, viewer, requireId(id));
      const roundTableId = roundTable.id;
      if (delegationId != null) {
        requireStaff(admission, "Clearing the call of a delegation");
        if (!(await tx.existsBy(Seat, { roundTableId, delegationId: requireId(delegationId) }))) refuse(new NotFound());
      }
      if (delegationId != null && reason != null)
        refuseInput("VALUES_CONFLICT", "reason", "Staff can only clear a call. Omit `reason` or `delegationId`.");
      if (roundTable.splitItemId === null || roundTable.regionId === null)
        refuseState("ROUND_TABLE_STATE", roundTable, "Only a region that meets in a split can call the chair.");

      if (reason != null) {
        requireNotOver(roundTable);
        await call(tx, admission, reason);
      } else await clearCalls(tx, roundTableId, { delegationId: delegationId ?? requireSeat(admission).delegationId });
      return roundTable;
    });
  }
}

/** Clears the calls at a locked round table, or some of them. */
export async function clearCalls(
  tx: Transaction,
  roundTableId: string,
  only: FindOptionsWhere<Seat> = {},
): Promise<void> {
  const where = { roundTableId, callReason: Not(IsNull()), ...only };
  const { affected } = await tx.update(Seat, where, { callReason: null, calledById: null });
  if (affected) tx.publish(ChairCallChangedEvent, roundTableId, {});
}

/** Somebody leads the region now, which answers all offers. */
export async function clearOffers(tx: Transaction, roundTableId: string, role: AppointmentRole): Promise<void> {
  if (role === AppointmentRole.VICE_CHAIR || role === AppointmentRole.FACILITATOR)
    await clearCalls(tx, roundTableId, { callReason: CallReason.OFFER_TO_LEAD });
}

async function call(tx: Transaction, admission: Admission, callReason: CallReason): Promise<void> {
  const seat = requireSeat(admission);
  await requireCheckedIn(tx, seat);
  const values = { callReason, calledById: admission.participationId };
  if (await tx.existsBy(Seat, { id: seat.id, ...values })) return;
  await limitRate(tx, admission, "floorRequests", RATES.floorRequests);
  await tx.update(Seat, { id: seat.id }, values);
  tx.publish(ChairCallChangedEvent, admission.roundTableId, {});
}

function requireSeat({ seat }: Admission): NonNullable<Admission["seat"]> {
  return seat ?? refuseViewer("DELEGATIONS_ONLY", "Only a delegation with a seat in this region calls the chair.");
}
