import { type EntityManager, In } from "typeorm";
import type { Transactions } from "../../../event-log/transactions.js";
import { requireDistinct, requireId, requireText } from "../../../platform/graphql/input.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { QUOTAS } from "../../quotas.rules.js";
import { refuseInput, refuseState, requireRoom } from "../../refusals.js";
import { lockRoundTable, requireChair, requireNotOver } from "../access.js";
import type { CallAttendanceInput } from "../chair/chair.inputs.js";
import { presenceChanges, type RosteredDelegate } from "./attendance-call.rules.js";
import { AttendanceCall } from "./attendance-call.entity.js";
import { type CheckIn, lastStayToCorrect } from "./check-ins.rules.js";
import { correctCopies, lockWithRegions } from "./correct-copies.js";
import { beginDay, earlyEntriesOf, endEarlierDays } from "./early-check-ins.js";
import { readCheckIns, readLastTakingPart } from "../read-check-ins.js";
import { type CallEntry, recordAttendanceCall } from "./record-attendance-call.js";
import { RoundTableState } from "../round-table.entity.js";
import { Seat } from "../seats/seat.entity.js";

const MAXIMUM_ENTRIES = 400;

type EntryRequest = {
  readonly delegationId: string;
  readonly isPresent: boolean;
  readonly note: string | null;
  readonly correctsAttendance?: true;
};
type SeatedDelegate = RosteredDelegate & { readonly seatId: string };

/** Attendance calls: the chair calls delegations by name and records all results in one mutation. */
export class AttendanceCallService {
  constructor(private readonly transactions: Transactions) {}

  /** Records an attendance call. The presence of delegations without an entry does not change. */
  async call(viewer: Viewer, input: CallAttendanceInput): Promise<AttendanceCall> {
    const roundTableId = requireId(input.roundTableId);
    const requests = readEntries(input);
    return this.transactions.run(viewer, async (tx) => {
      const { roundTable, admission, regionIds } = requests.some(({ correctsAttendance }) => correctsAttendance)
        ? await lockWithRegions(tx, viewer, roundTableId)
        : { ...(await lockRoundTable(tx, viewer, roundTableId, "write")), regionIds: [] };
      requireChair(admission, "Calling attendance");
      requireNotOver(roundTable);
      requireValidEntries(requests, roundTable.state === RoundTableState.SCHEDULED ? 0 : 1);
      const count = await tx.countBy(AttendanceCall, { roundTableId });
      requireRoom("QUOTA_REACHED", count, QUOTAS.attendanceCalls, "A round table can have {quota} attendance calls.");
      const calledById = admission.participationId;
      const early = await earlyEntriesOf(tx, roundTable);
      if (early.length > 0 || requests.length === 0) {
        const clearing = await recordAttendanceCall(tx, { id: uuidv7(), roundTable, calledById, entries: early });
        if (requests.length === 0) return clearing;
      }
      if (roundTable.state === RoundTableState.SUSPENDED && !roundTable.splitItemId)
        await beginDay(tx, roundTable, calledById);
      else if (roundTable.state !== RoundTableState.SCHEDULED) {
        // Whoever answers today gets a check-in of today, which the next split keeps.
        const presentIds = requests.flatMap(({ delegationId, isPresent }) => (isPresent ? delegationId : []));
        await endEarlierDays(tx, roundTableId, presentIds);
      }
      const entries = await entriesOf(tx, roundTableId, requests);
      if (regionIds.length > 0) await correctCopies(tx, regionIds, entries, calledById);
      return recordAttendanceCall(tx, { id: uuidv7(), roundTable, calledById, entries });
    });
  }
}

function readEntries({ entries }: CallAttendanceInput): EntryRequest[] {
  return entries.map(({ delegationId, isPresent, note, correctsAttendance }) => ({
    delegationId: requireId(delegationId),
    isPresent,
    note: note == null ? null : requireText("note", note, 200),
    ...(correctsAttendance && { correctsAttendance }),
  }));
}

function requireValidEntries(entries: readonly EntryRequest[], minimum: number): void {
  if (entries.length < minimum || entries.length > MAXIMUM_ENTRIES)
    refuseInput("VALUE_OUT_OF_RANGE", "entries", `List ${minimum} to ${MAXIMUM_ENTRIES} delegations.`);
  const delegationIds = entries.map((one) => one.delegationId);
  requireDistinct("entries", delegationIds, "List each delegation only once.");
  if (entries.some(({ isPresent, correctsAttendance }) => isPresent && correctsAttendance))
    refuseInput(
      "VALUES_CONFLICT",
      "entries",
      "`correctsAttendance` takes back a check-in. Send it with `isPresent: false`.",
    );
}

async function entriesOf(
  tx: EntityManager,
  roundTableId: string,
  requests: readonly EntryRequest[],
): Promise<CallEntry[]> {
  const roster = await requireRoster(tx, roundTableId, requests);
  const changed = Map.groupBy(
    presenceChanges(requests, roster) as SeatedDelegate[],
    ({ delegationId }) => delegationId,
  );
  const mistakenIds = requests.flatMap(({ delegationId, correctsAttendance }) =>
    correctsAttendance ? delegationId : [],
  );
  const corrected = await requireCorrectable(tx, roundTableId, mistakenIds);
  return requests.map(({ delegationId, isPresent, note }) => ({
    delegationId,
    isPresent,
    note,
    changes: (changed.get(delegationId) ?? []).map(({ seatId, delegateId, newest }) => ({
      seatId,
      delegateId,
      number: newest + 1,
    })),
    corrected: corrected.get(delegationId) ?? [],
  }));
}

async function requireRoster(
  tx: EntityManager,
  roundTableId: string,
  entries: readonly EntryRequest[],
): Promise<SeatedDelegate[]> {
  const all = await tx.find(Seat, {
    where: { roundTableId, delegationId: In(entries.map(({ delegationId }) => delegationId)) },
    withDeleted: true,
  });
  const seats = all.filter(({ endedAt }) => endedAt === null);
  const [seatedIds, knownIds] = [seats, all].map((list) => new Set(list.map(({ delegationId }) => delegationId)));
  // A check-in can be corrected also after its seat has ended.
  if (
    entries.some(
      ({ delegationId, correctsAttendance }) => !(correctsAttendance ? knownIds : seatedIds)!.has(delegationId),
    )
  )
    refuse(new NotFound());
  const roster: SeatedDelegate[] = await tx.query(
    `SELECT s.id AS "seatId", s.delegation_id AS "delegationId", g.id AS "delegateId", g.function,
            (SELECT coalesce(max(number), 0)::int FROM presence_record WHERE seat_id = s.id AND delegate_id = g.id) AS newest
     FROM seat s JOIN delegate g ON g.delegation_id = s.delegation_id AND g.withdrawn_at IS NULL
     WHERE s.id = ANY($1) ORDER BY g.id`,
    [seats.map((seat) => seat.id)],
  );
  const withDelegates = new Set(roster.map((one) => one.delegationId));
  if (entries.some((one) => one.isPresent && !withDelegates.has(one.delegationId)))
    refuseInput(
      "DELEGATION_EMPTY",
      "entries",
      "A delegation without delegates cannot be present. Add a delegate to it first.",
    );
  return roster;
}

/** Returns the check-ins that leave the attendance, by the id of their delegation. */
async function requireCorrectable(
  tx: EntityManager,
  roundTableId: string,
  delegationIds: readonly string[],
): Promise<Map<string, readonly CheckIn[]>> {
  if (delegationIds.length === 0) return new Map();
  const checkIns = await readCheckIns(tx, roundTableId);
  const tookPartAt = await readLastTakingPart(tx, roundTableId);
  const stays = delegationIds.map((id) => ({
    id,
    stay: lastStayToCorrect(checkIns.get(id) ?? [], tookPartAt.get(id)),
  }));
  const confirmed = stays.flatMap(({ id, stay }) => (stay ? [] : { id }));
  if (confirmed.length > 0) {
    const message =
      "Since its check-in, the delegation has acted or was eligible in a ballot here, so it stays in the attendance. To mark it as absent, omit `correctsAttendance`.";
    refuseState("DELEGATION_TOOK_PART", "TOOK_PART", message, confirmed);
  }
  return new Map(stays.map(({ id, stay }) => [id, stay!]));
}
