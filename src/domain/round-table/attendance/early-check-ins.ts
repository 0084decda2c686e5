import { type EntityManager, In, IsNull, Not } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import type { Reader } from "../../../platform/database/merged-reads.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { AgendaItem } from "../agenda-items/agenda-item.entity.js";
import { readCheckIns } from "../read-check-ins.js";
import { RoundTable, RoundTableState } from "../round-table.entity.js";
import { type CheckIn, isOpen } from "./check-ins.rules.js";
import type { EarlyCheckIn } from "./early-check-in.types.js";
import { type CallEntry, entryEnding, recordAttendanceCall } from "./record-attendance-call.js";
import { checkOutDelegates } from "./set-presence.js";

/** A check-in counts for its own day, and before the first opening only if the delegate stays for it. */

/**
 * Checks out whoever checked in on an earlier day. Before its first meeting, these check-ins also leave the attendance, and so do
 * those that have ended. The round table must be locked for writing. Returns the number of delegations that are no longer present.
 */
export async function beginDay(tx: Transaction, roundTable: RoundTable, calledById: string): Promise<number> {
  if (await hasMet(tx, roundTable)) {
    await endEarlierDays(tx, roundTable.id);
    return 0;
  }
  const entries = await entriesClearing(tx, roundTable, (checkIn) => checkIn.isOfEarlierDay || !isOpen(checkIn));
  if (entries.length > 0) await recordAttendanceCall(tx, { id: uuidv7(), roundTable, calledById, entries });
  return entries.filter(({ isPresent, changes }) => !isPresent && changes.length > 0).length;
}

/** Checks out whoever checked in on an earlier day: of these delegations, or of all. */
export async function endEarlierDays(
  tx: Transaction,
  roundTableId: string,
  delegationIds?: readonly string[],
): Promise<void> {
  const checkIns = await readCheckIns(tx, roundTableId);
  const own = (delegationIds ?? [...checkIns.keys()]).flatMap((id) => checkIns.get(id) ?? []);
  const delegateIds = own.filter(isEarlyAndOpen).map(({ delegateId }) => delegateId);
  await checkOutDelegates(tx, roundTableId, delegateIds, "SESSION_END");
}

/** Returns the entries that clear the check-ins of earlier days; none once the round table has met. */
export async function earlyEntriesOf(tx: EntityManager, roundTable: RoundTable): Promise<(CallEntry & EarlyCheckIn)[]> {
  return (await hasMet(tx, roundTable)) ? [] : entriesClearing(tx, roundTable, isEarlyAndOpen);
}

export function earlyCheckInsOf(reader: Reader, roundTableIds: readonly string[]): Promise<EarlyCheckIn[][]> {
  return reader.read(async (tx) => {
    const found = new Map<string, EarlyCheckIn[]>();
    for (const roundTable of await tx.findBy(RoundTable, { id: In(roundTableIds) }))
      found.set(roundTable.id, await earlyEntriesOf(tx, roundTable));
    return roundTableIds.map((id) => found.get(id) ?? []);
  });
}

const isEarlyAndOpen = (checkIn: CheckIn): boolean => checkIn.isOfEarlierDay && isOpen(checkIn);

/** A region that lacks the quorum to open meets in a split all the same. */
async function hasMet(tx: EntityManager, { id, state }: RoundTable): Promise<boolean> {
  if (state !== RoundTableState.SCHEDULED) return true;
  return tx.existsBy(AgendaItem, { roundTableId: id, plenaryItemId: Not(IsNull()) });
}

async function entriesClearing(
  tx: EntityManager,
  { id }: RoundTable,
  isCleared: (checkIn: CheckIn) => boolean,
): Promise<(CallEntry & EarlyCheckIn)[]> {
  return [...(await readCheckIns(tx, id)).values()].flatMap((own) => {
    const cleared = own.filter((checkIn) => !checkIn.isCorrected && isCleared(checkIn));
    return cleared[0] ? { ...entryEnding(own, cleared.filter(isOpen), cleared), checkedInAt: cleared[0].at } : [];
  });
}
