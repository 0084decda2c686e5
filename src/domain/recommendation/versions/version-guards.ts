import type { EntityManager } from "typeorm";
import type { Guard } from "../../require-seen.js";
import type { Recommendation } from "../recommendation.entity.js";

/** Returns the guard `expectedVersion` of a step that rests on the words of a text. */
export function versionGuard(text: Recommendation, sent: number | null | undefined, ifOmitted = 1): Guard {
  const refusal = { reason: "NEW_VERSION", state: text.state } as const;
  return { field: "expectedVersion", sent, ifOmitted, current: text.currentVersion, refusal, objects: [text] };
}

/** Returns what an omitted guard names: the first version, or the current one if only translations have changed since. */
export async function firstWordingOf(tx: EntityManager, { id, currentVersion }: Recommendation): Promise<number> {
  if (currentVersion === 1) return 1;
  const hashes: unknown[] = await tx.query(
    "SELECT DISTINCT hash FROM recommendation_version WHERE recommendation_id = $1 AND number IN (1, $2)",
    [id, currentVersion],
  );
  return hashes.length === 1 ? currentVersion : 1;
}

/**
 * As `versionGuard()`, for putting a text before the room. If it is left out, what the room has decided and the changes of
 * the participation `by` count as seen.
 */
export async function openingGuard(
  tx: EntityManager,
  text: Recommendation,
  sent: number | null | undefined,
  by: string,
): Promise<Guard> {
  if (sent != null || text.currentVersion === 1) return versionGuard(text, sent);
  const unseen: unknown[] = await tx.query(UNSEEN_VERSIONS, [text.id, by]);
  return versionGuard(text, sent, unseen.length > 0 ? 1 : text.currentVersion);
}

// A version without an author follows from a decision. One with the hash of the version before has only other translations.
const UNSEEN_VERSIONS = `
  SELECT FROM recommendation_version v
  JOIN recommendation_version before ON before.recommendation_id = $1 AND before.number = v.number - 1
  WHERE v.recommendation_id = $1 AND v.created_by_id <> $2 AND v.hash <> before.hash AND NOT EXISTS (
    SELECT FROM ballot b WHERE b.recommendation_id = $1 AND b.version_number >= v.number
      AND (b.state <> 'CANCELLED' OR b.opened_by_id = $2))`;
