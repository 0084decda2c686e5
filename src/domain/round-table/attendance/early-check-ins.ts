import { type EntityManager, In, IsNull, Not } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import type { Reader } from "../../../platform/database/database.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { AgendaItem } from "../agenda-items/agenda-item.entity.js";
import { earlyCheckIns } from "./check-ins.rules.js";
import { readCheckIns, readLastTakingPart } from "../read-check-ins.js";
import { type CallEntry, entryEnding, recordAttendanceCall } from "./record-attendance-call.js";
import { RoundTable, RoundTableState } from "../round-table.entity.js";
import type { EarlyCheckIn } from "./early-check-in.types.js";

/** Clears the check-ins of earlier days in an attendance call, if there are any. The round table must be locked for writing. */
export async function clearEarlyCheckIns(tx: Transaction, roundTable: RoundTable, calledById: string): Promise<void> {
  const entries = await earlyEntriesOf(tx, roundTable);
  if (entries.length > 0) await recordAttendanceCall(tx, { id: uuidv7(), roundTable, calledById, entries });
}

export function earlyCheckInsOf(reader: Reader, roundTableIds: readonly string[]): Promise<EarlyCheckIn[][]> {
  return reader.read(async (tx) => {
    const found = new Map<string, EarlyCheckIn[]>();
    for (const roundTable of await tx.findBy(RoundTable, { id: In(roundTableIds) }))
      found.set(roundTable.id, await earlyEntriesOf(tx, roundTable));
    return roundTableIds.map((id) => found.get(id) ?? []);
  });
}

/** Returns the entries that clear the check-ins of earlier days. Once a round table has met, these are its attendance. */
export async function earlyEntriesOf(
  tx: EntityManager,
  { id, state }: RoundTable,
): Promise<(CallEntry & EarlyCheckIn)[]> {
  if (state !== RoundTableState.SCHEDULED) return [];
  // A region that lacks the quorum to open meets in a split all the same.
  if (await tx.existsBy(AgendaItem, { roundTableId: id, plenaryItemId: Not(IsNull()) })) return [];
  const early = [...(await readCheckIns(tx, id))].filter(([, own]) => own[0]!.isOfEarlierDay);
  if (early.length === 0) return [];
  const tookPartAt = await readLastTakingPart(tx, id);
  return early.flatMap(([delegationId, own]) => {
    const { open, correctable: corrected } = earlyCheckIns(own, tookPartAt.get(delegationId));
    const first = own.find((checkIn) => open.includes(checkIn) || corrected.includes(checkIn));
    return first ? { ...entryEnding(own, open, corrected), checkedInAt: first.at } : [];
  });
}
