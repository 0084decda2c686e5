import type { EntityManager } from "typeorm";
import { notifyAboutAnnulment } from "../../ballot/procedure/notify-about-annulment.js";
import { notifyConfirmers } from "../../corrigenda/notify-confirmers.js";

/**
 * Renews the notices about waiting annulments and corrigenda, because a new member of the staff may be their second person.
 * `scopeId` is a conference or a round table.
 */
export async function notifySecondPeople(tx: EntityManager, scopeId: string): Promise<void> {
  const atRoundTables = "round_table_id IN (SELECT id FROM round_table WHERE conference_id = $1 OR id = $1)";
  const ballots: { id: string; roundTableId: string }[] = await tx.query(
    `SELECT b.id, b.round_table_id AS "roundTableId" FROM annulment a JOIN ballot b ON b.id = a.ballot_id
     WHERE a.confirmed_at IS NULL AND a.withdrawn_at IS NULL AND b.${atRoundTables}`,
    [scopeId],
  );
  for (const ballot of ballots) await notifyAboutAnnulment(tx, ballot);
  const texts: { id: string; roundTableId: string }[] = await tx.query(
    `SELECT DISTINCT r.id, r.round_table_id AS "roundTableId" FROM corrigendum c JOIN recommendation r ON r.id = c.recommendation_id
     WHERE NOT EXISTS (SELECT FROM corrigendum_outcome WHERE corrigendum_id = c.id) AND r.${atRoundTables}`,
    [scopeId],
  );
  for (const text of texts) await notifyConfirmers(tx, text);
}
