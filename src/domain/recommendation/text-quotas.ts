import type { EntityManager } from "typeorm";
import { QUOTAS } from "../quotas.rules.js";
import { requireRoom } from "../refusals.js";
import { Recommendation } from "./recommendation.entity.js";

// A text counts for the delegation that wrote it, which is its first sponsor, even if another one proposes it now. Imported,
// forwarded and merged texts count for no delegation.
const WRITTEN_TEXTS = `
  SELECT count(*)::int AS count FROM recommendation r JOIN sponsorship s ON s.recommendation_id = r.id AND s.number = 1
  WHERE r.round_table_id = $1 AND s.delegation_id = $2 AND r.removed_at IS NULL AND r.submitted_by_id IS NOT NULL
    AND NOT EXISTS (SELECT FROM recommendation_origin o WHERE o.recommendation_id = r.id)`;

/** Refuses if the delegation cannot write another text. The round table must be locked for writing. */
export async function requireRoomForText(
  tx: EntityManager,
  roundTableId: string,
  delegationId: string,
  quota: number,
): Promise<void> {
  const [written]: { count: number }[] = await tx.query(WRITTEN_TEXTS, [roundTableId, delegationId]);
  requireRoom(
    "TOO_MANY_OWN_TEXTS",
    written!.count,
    quota,
    "A delegation can write {quota} texts at a round table, with drafts and withdrawn ones. Ask the chair to remove one.",
  );
  await requireRoomAtRoundTable(tx, roundTableId, QUOTAS.textsOfRoundTable);
}

/** Refuses if the round table has `quota` texts that are not removed. It must be locked for writing. */
export async function requireRoomAtRoundTable(tx: EntityManager, roundTableId: string, quota: number): Promise<void> {
  const count = await tx.countBy(Recommendation, { roundTableId });
  const message =
    "The round table has reached its quota of {quota} texts. The chair can remove those that are not needed.";
  requireRoom("TOO_MANY_TEXTS", count, quota, message);
}
