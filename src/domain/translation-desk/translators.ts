import type { FindOperator } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import type { Written } from "../../platform/database/written.js";
import { acquireRoundTableLock, isOver } from "../round-table/access.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { TranslationSwitchedEvent } from "../translation/translation.events.js";
import { TranslationClaim, Translator } from "./desk.entity.js";
import { TranslatorAssignedEvent, TranslatorDismissedEvent } from "./desk.events.js";

/** Safe to repeat. The person must belong to the conference of the round table. */
export async function assignTranslator(
  tx: Transaction,
  conferenceId: string,
  { roundTableId, participationId }: Written<Translator, "roundTableId" | "participationId">,
): Promise<void> {
  const added: unknown[] = await tx.query(
    "INSERT INTO translator (round_table_id, participation_id) VALUES ($1, $2) ON CONFLICT DO NOTHING RETURNING 1",
    [roundTableId, participationId],
  );
  if (added.length === 0) return;
  tx.publish(TranslatorAssignedEvent, conferenceId, { roundTableId, participationId });
  if ((await tx.countBy(Translator, { roundTableId })) === 1) await publishIsTranslated(tx, roundTableId);
}

/** Gives a new round table the translators of the plenary, and its delegates the languages in which they read there. */
export async function copyDesk(tx: Transaction, plenary: RoundTable, roundTableId: string): Promise<void> {
  const translators = await tx.find(Translator, {
    where: { roundTableId: plenary.id },
    order: { participationId: "ASC" },
  });
  for (const { participationId } of translators)
    await assignTranslator(tx, plenary.conferenceId, { roundTableId, participationId });
  await tx.query(
    `INSERT INTO reading_language (round_table_id, participation_id, locale)
     SELECT s.round_table_id, l.participation_id, l.locale FROM reading_language l
     JOIN delegate d ON d.participation_id = l.participation_id AND d.withdrawn_at IS NULL
     JOIN seat s ON s.delegation_id = d.delegation_id AND s.round_table_id = $2 AND s.ended_at IS NULL
     WHERE l.round_table_id = $1`,
    [plenary.id, roundTableId],
  );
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
    if (!(await tx.existsBy(Translator, { roundTableId }))) await publishIsTranslated(tx, roundTableId);
  }
  return assignments.length > 0;
}

/** Tells the screens that `isTranslated` may have changed. A round table that is over may have a closed audit trail. */
export async function publishIsTranslated(tx: Transaction, id: string): Promise<void> {
  if (!isOver(await tx.findOneByOrFail(RoundTable, { id }))) tx.publish(TranslationSwitchedEvent, id, {});
}
