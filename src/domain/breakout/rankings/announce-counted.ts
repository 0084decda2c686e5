import type { Transaction } from "../../../event-log/transactions.js";
import type { Breakout } from "../breakout.entity.js";
import { BreakoutChangedEvent } from "../breakout.events.js";
import { ANSWERS_ELSEWHERE } from "../counted-elsewhere.js";

/** Tells the open rankings at round tables with new seats whom they do not await. */
export async function announceAfterSeating(tx: Transaction, roundTableIds: readonly string[]): Promise<void> {
  if (roundTableIds.length > 0) await announce(tx, roundTableIds, null);
}

/** Tells the open rankings of other regions that a newer result or report of this breakout may have freed a delegation. */
export function announceAfterResult(tx: Transaction, { id }: Breakout): Promise<void> {
  return announce(tx, [], id);
}

async function announce(
  tx: Transaction,
  roundTableIds: readonly string[],
  otherBreakoutId: string | null,
): Promise<void> {
  type Row = Pick<Breakout, "roundTableId" | "agendaItemId" | "locale" | "hidesNames"> & { breakoutId: string };
  const rows: Row[] = await tx.query(
    `SELECT DISTINCT here.id AS "breakoutId", here.round_table_id AS "roundTableId", here.agenda_item_id AS "agendaItemId",
       here.locale, here.hides_names AS "hidesNames"
     FROM ${ANSWERS_ELSEWHERE} WHERE own.result IS NULL AND (own.round_table_id = ANY($1) OR there.id = $2) ORDER BY 1`,
    [roundTableIds, otherBreakoutId],
  );
  for (const { roundTableId: topicId, ...payload } of rows)
    tx.publish(BreakoutChangedEvent, topicId, { ...payload, question: null });
}
