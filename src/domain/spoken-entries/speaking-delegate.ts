import type { EntityManager } from "typeorm";
import { refuse } from "../../platform/kernel/refusal.js";
import { refuseInput, refuseState } from "../refusals.js";
import type { Admission } from "../round-table/admission.policy.js";
import { presidingOfficerOf } from "../round-table/chair/chair.service.js";
import type { RoundTable } from "../round-table/round-table.entity.js";
import { NotPresent } from "../round-table/round-table.errors.js";
import { Seat } from "../round-table/seats/seat.entity.js";

export type DelegateAtSeat = NonNullable<Admission["seat"]>;

/**
 * Returns the delegate to whom staff attribute what a seated delegation has said: one with one of these `functions` who does
 * not preside. Those who are checked in come first, and among them the head.
 */
export async function requireSpeakingDelegate(
  tx: EntityManager,
  roundTable: RoundTable,
  delegationId: string,
  functions: readonly string[],
): Promise<DelegateAtSeat> {
  const seat = await tx.findOneBy(Seat, { roundTableId: roundTable.id, delegationId });
  if (!seat) return refuseInput("VALUE_UNKNOWN", "onBehalfOfId", "This delegation has no seat at this round table.");
  const [delegate]: Pick<DelegateAtSeat, "delegateId" | "function">[] = await tx.query(
    `SELECT d.id AS "delegateId", d.function FROM delegate d
     WHERE d.delegation_id = $1 AND d.withdrawn_at IS NULL AND d.function = ANY($2) AND d.participation_id IS DISTINCT FROM $3
     ORDER BY (SELECT count(*) % 2 FROM presence_record WHERE seat_id = $4 AND delegate_id = d.id) DESC, d.function <> 'HEAD', d.id
     LIMIT 1`,
    [delegationId, functions, await presidingOfficerOf(tx, roundTable), seat.id],
  );
  if (delegate) return { id: seat.id, delegationId, kind: seat.delegationKind, ...delegate };
  const message = "The delegation has nobody who may do this. The secretariat can add its head or an alternate.";
  return refuseState("NOBODY_SPEAKS_FOR_DELEGATION", "EMPTY", message, [{ id: delegationId }]);
}

export function refuseAbsent(delegationId: string): never {
  const error = new NotPresent();
  error.message = "The delegation is not present. The chair can mark it as present with callAttendance.";
  return refuse(error, [{ id: delegationId }]);
}
