import type { FindOperator } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { acquireRoundTableLock } from "../round-table/access.js";
import { TranslationClaim, Translator } from "./desk.entity.js";
import { TranslatorAssignedEvent, TranslatorDismissedEvent } from "./desk.events.js";

/** Safe to repeat. The person must belong to the conference of the round table. */
export async function assignTranslator(
  tx: Transaction,
  conferenceId: string,
  { roundTableId, participationId }: Translator,
): Promise<void> {
  const added: unknown[] = await tx.query(
    "INSERT INTO translator (round_table_id, participation_id) VALUES ($1, $2) ON CONFLICT DO NOTHING RETURNING 1",
    [roundTableId, participationId],
  );
  if (added.length > 0) tx.publish(TranslatorAssignedEvent, conferenceId, { roundTableId, participationId });
}

/** Ends the assignments of people, at one round table or at all. Returns whether there was one. */
export async function dismissTranslators(
  tx: Transaction,
  conferenceId: string,
  where: { readonly participationId: string | FindOperator<string>; readonly roundTableId?: string },
): Promise<boolean> {
  const assignments = await tx.find(Translator, { where, order: { roundTableId: "ASC" } });
  for (const { roundTableId, participationId } of assignments) {
    await acquireRoundTableLock(tx, roundTableId, "write");
    for (const table of [Translator, TranslationClaim]) await tx.delete(table, { roundTableId, participationId });
    tx.publish(TranslatorDismissedEvent, conferenceId, { roundTableId, participationId });
  }
  return assignments.length > 0;
}
