import { type EntityManager, In, IsNull } from "typeorm";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { Delegate, DelegateFunction } from "../conference/delegations/delegate.entity.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { Participation } from "../conference/participation.entity.js";
import { refuseInput, refuseState } from "../refusals.js";
import { isOver } from "../round-table/access.js";
import { type RoundTable, RoundTableKind } from "../round-table/round-table.entity.js";
import { Seat } from "../round-table/seats/seat.entity.js";
import { withdrawDelegates } from "../round-table/attendance/withdraw-delegates.js";
import { requireBallotsDeclared } from "../structure/affected-round-tables.js";
import { endFunctions } from "../structure/end-access.js";
import { endTakingPart } from "../structure/round-tables/end-with-seats.js";
import { requireCountry } from "../structure/require-values.js";
import { findOwn, requireConferenceNotClosed, type StructureChange } from "../structure/structure-change.js";
import { withdrawDelegations } from "../structure/delegations/withdraw-delegation.js";
import { correctAttendance } from "./correct-attendance.js";
import { JoinRequest } from "./join-request.entity.js";
import { JoinAdmissionUndoneEvent } from "./joining.events.js";
import type { ChangeCountryInput } from "./joining.inputs.js";
import { delegationsByIdentity } from "./joining.loaders.js";
import { lockJoining } from "./lock-requests.js";
import { checkIn, placePeople } from "./place-people.js";

/** Undoes the admission of a person for one country, and admits the person for another. The access stays. */
export async function changeCountry(
  change: StructureChange,
  input: ChangeCountryInput,
): Promise<{ delegate: Delegate; isAttendanceCorrected: boolean }> {
  const { tx, conference } = change;
  const person = await findOwn(change, Participation, input.participationId);
  const countryCode = requireCountry("countryCode", input.countryCode);
  const earlier =
    (await tx.findOneBy(Delegate, { participationId: person.id, withdrawnAt: IsNull() })) ??
    refuseInput("VALUE_UNKNOWN", "participationId", "This person is in no delegation.", [person]);
  const right = (await findIn(tx, delegationsByIdentity, conference.id))!.get(countryCode);
  if (right?.id === earlier.delegationId) return { delegate: earlier, isAttendanceCorrected: false };
  requireConferenceNotClosed(change);
  // Also if no seat changes: the person could vote for both countries.
  const seats = await tx.findBy(Seat, { delegationId: In([earlier.delegationId, right?.id ?? []].flat()) });
  await requireBallotsDeclared(
    tx,
    seats.map(({ roundTableId }) => roundTableId),
  );
  if (right && !input.function && (await tx.existsBy(Delegate, { delegationId: right.id, withdrawnAt: IsNull() })))
    refuseState("FUNCTION_NEEDED", earlier.function, "The country has people. Send the person's function there.", [
      right,
    ]);
  await lockJoining(tx, conference.id);
  await tx.delete(JoinRequest, { participationId: person.id });
  const places = await placesOf(change, earlier);
  let delegates: Delegate[] = [];
  const correctedCount = await correctAttendance(change, [earlier], async () => {
    if (!person.isSecretariat) await endFunctions(change, [person]);
    await withdrawDelegates(tx, [earlier.id]);
    tx.publish(JoinAdmissionUndoneEvent, conference.id, { accountId: person.accountId });
    const newcomer = { id: person.id, accountId: person.accountId, countryCode, organisation: null };
    delegates = await placePeople(change, [newcomer], input.function ?? DelegateFunction.HEAD);
    await endOpenAnswers(change, earlier.delegationId);
    // Last, because it ends the access of former members who have no other place.
    if (await isLeftOver(tx, earlier.delegationId))
      await withdrawDelegations(change, await tx.findBy(Delegation, { id: earlier.delegationId }));
  });
  for (const roundTable of places) await checkIn(change, roundTable, delegates);
  return { delegate: delegates[0]!, isAttendanceCorrected: correctedCount > 0 };
}

/** If nobody is left to stand by them. The person can answer again for the right country, and must not count twice. */
async function endOpenAnswers({ tx, roundTables }: StructureChange, delegationId: string): Promise<void> {
  if (await tx.existsBy(Delegate, { delegationId, withdrawnAt: IsNull() })) return;
  for (const { roundTableId } of await tx.findBy(Seat, { delegationId })) {
    if (roundTables.some((roundTable) => roundTable.id === roundTableId && isOver(roundTable))) continue;
    await endTakingPart(tx, roundTableId, [delegationId]);
  }
}

/** Where a delegate is checked in. A region in a split stands for the plenary, which leads to the new region. */
async function placesOf({ tx, roundTables }: StructureChange, { id, delegationId }: Delegate): Promise<RoundTable[]> {
  const rows: { id: string }[] = await tx.query(
    `SELECT s.round_table_id AS id FROM seat s JOIN presence_record p ON p.seat_id = s.id
     WHERE s.delegation_id = $2 AND s.ended_at IS NULL AND p.delegate_id = $1 GROUP BY 1 HAVING max(p.number) % 2 = 1`,
    [id, delegationId],
  );
  const places = roundTables.filter((roundTable) => rows.some((row) => row.id === roundTable.id));
  const isInSplit = places.some(({ splitItemId }) => splitItemId !== null);
  return roundTables.filter((other) => places.includes(other) || (isInSplit && other.kind === RoundTableKind.PLENARY));
}

/** Whether a delegation has nobody, and an admission has brought its present seats. One that was listed stays. */
async function isLeftOver(tx: EntityManager, delegationId: string): Promise<boolean> {
  const rows: unknown[] = await tx.query(
    `SELECT FROM delegate d JOIN join_admission j ON j.delegate_id = d.id WHERE d.delegation_id = $1 AND j.has_added_delegation
       AND d.withdrawn_at > (SELECT coalesce(min(began_at), '-infinity') FROM seat WHERE delegation_id = $1 AND ended_at IS NULL)
       AND NOT EXISTS (SELECT FROM delegate WHERE delegation_id = $1 AND withdrawn_at IS NULL)`,
    [delegationId],
  );
  return rows.length > 0;
}
