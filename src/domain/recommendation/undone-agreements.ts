import type { EntityManager } from "typeorm";

/**
 * SQL condition: the ballot `b` is an agreement that the chair has undone. It stays in the record, but takes away none of the
 * choices that people had before it.
 */
export const IS_UNDONE_AGREEMENT = "EXISTS (SELECT FROM annulment n WHERE n.ballot_id = b.id AND n.undoes_agreement)";

/** Whether there were ballots on a text or an amendment, and all were undone agreements. */
export async function hadOnlyUndoneAgreements(
  tx: EntityManager,
  recommendationId: string,
  amendmentId: string | null = null,
): Promise<boolean> {
  const [row]: { isSo: boolean | null }[] = await tx.query(
    `SELECT bool_and(${IS_UNDONE_AGREEMENT}) AS "isSo" FROM ballot b
     WHERE b.recommendation_id = $1 AND ($2::uuid IS NULL OR b.amendment_id = $2)`,
    [recommendationId, amendmentId],
  );
  return row!.isSo === true;
}
