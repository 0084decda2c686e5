import type { Transaction } from "../../event-log/transactions.js";
import { RoundTable, RoundTableKind, RoundTableState } from "../round-table/round-table.entity.js";
import { clearCalls } from "./chair-call.service.js";
import { SplitChangedEvent } from "./split.events.js";

/** Takes a cancelled region out of the running split. Its people are still checked in at the plenary, and go back there. */
export async function leaveSplit(tx: Transaction, roundTableId: string, state: RoundTableState): Promise<void> {
  if (state !== RoundTableState.CANCELLED) return;
  const { conferenceId, splitItemId } = await tx.findOneByOrFail(RoundTable, { id: roundTableId });
  if (splitItemId === null) return;
  await clearCalls(tx, roundTableId);
  await tx.update(RoundTable, { id: roundTableId }, { splitItemId: null });
  const roundTables = await tx.findBy(RoundTable, { conferenceId });
  const plenaryItemId = roundTables.find(({ kind }) => kind === RoundTableKind.PLENARY)!.splitItemId!;
  const topicIds = [conferenceId, ...roundTables.map(({ id }) => id)];
  tx.publish(SplitChangedEvent, topicIds, { conferenceId, isSplit: true, plenaryItemId });
}
