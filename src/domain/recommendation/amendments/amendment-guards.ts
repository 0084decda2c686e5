import type { EntityManager } from "typeorm";
import { type Guard, requireSeen } from "../../require-seen.js";
import type { Recommendation } from "../recommendation.entity.js";
import { versionGuard } from "../versions/version-guards.js";
import type { Amendment } from "./amendment.entity.js";
import { hashIn, hashOf, type Wording } from "./positions/positions.rules.js";
import { readSharedWordings } from "./positions/stored-positions.js";

/** Describes a field that `openingWordingGuard()` checks. */
export const OPENED_WORDING =
  "The `wordingHash` of the amendment that the chair has read. If omitted, its first wording, with the round table's decisions. Another one gives WORDING_CHANGED.";

/** Returns the guard `wordingHash`, which changes when an amendment to this one becomes part of it. */
export function wordingGuard(wordings: readonly Wording[], amendment: Amendment, sent?: string | null): Guard {
  return {
    field: "wordingHash",
    sent,
    ifOmitted: hashOf(amendment, []),
    current: hashIn(wordings, amendment.id),
    refusal: { reason: "WORDING_CHANGED", state: amendment.state },
    objects: [amendment],
  };
}

/** As `wordingGuard()`, for putting an amendment before the room. If it is left out, what the room has decided counts as seen. */
export async function openingWordingGuard(
  tx: EntityManager,
  amendment: Amendment,
  sent: string | null | undefined,
): Promise<Guard> {
  const guard = wordingGuard(await readSharedWordings(tx, amendment.id), amendment, sent);
  if (sent != null || guard.ifOmitted === guard.current) return guard;
  const unseen: unknown[] = await tx.query(ACCEPTED_SINCE_BALLOT, [amendment.recommendationId, amendment.id]);
  return unseen.length > 0 ? guard : { ...guard, ifOmitted: guard.current };
}

const ACCEPTED_SINCE_BALLOT = `
  SELECT FROM amendment a WHERE a.recommendation_id = $1 AND a.parent_id = $2 AND a.state = 'ACCEPTED_BY_SPONSORS'
    AND NOT EXISTS (
      SELECT FROM ballot b WHERE b.recommendation_id = $1 AND b.amendment_id = $2 AND b.opened_at > a.settled_at AND b.state <> 'CANCELLED')`;

/** For a step that rests on all words of an amendment. They also change with the paragraphs that it replaces. */
export async function requireSeenAmendment(
  tx: EntityManager,
  text: Recommendation,
  amendment: Amendment,
  { wordingHash, expectedVersion }: { readonly wordingHash?: string | null; readonly expectedVersion?: number | null },
): Promise<void> {
  requireSeen(
    wordingGuard(await readSharedWordings(tx, amendment.id), amendment, wordingHash),
    versionGuard(text, expectedVersion, amendment.amendedText === null ? text.currentVersion : 1),
  );
}
