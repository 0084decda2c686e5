import type { EntityManager } from "typeorm";
import { ERASED } from "../erased.rules.js";

/** Erases all wordings and the quotation of one comment, or of all comments on a text. */
export async function eraseComments(tx: EntityManager, column: "id" | "recommendation_id", id: string): Promise<void> {
  await tx.query(
    `WITH erased AS (
       UPDATE comment SET body = $2, quote = NULL, quote_locale = NULL, quote_start = NULL, mentions = '[]'
       WHERE ${column} = $1 RETURNING id
     ) UPDATE comment_edit SET body = $2 WHERE comment_id IN (SELECT id FROM erased)`,
    [id, ERASED],
  );
}
