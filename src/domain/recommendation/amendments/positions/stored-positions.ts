import { type EntityManager, In } from "typeorm";
import { columnsOf, queryPrepared, toEntity } from "../../../../platform/database/prepared-statements.js";
import { refuseState } from "../../../refusals.js";
import type { ActingDelegation } from "../../../round-table/acting-delegation.js";
import { Amendment } from "../amendment.entity.js";
import { AmendmentPosition } from "./position.entity.js";
import { Stance } from "./position.enums.js";
import { hashIn, positionsOn, sharedWordings, type Wording } from "./positions.rules.js";

/** Returns the wordings that share the positions of an amendment. It reads only amendments with the same words, and those to them. */
export async function readSharedWordings(tx: EntityManager, amendmentId: string): Promise<readonly Wording[]> {
  const rows = await queryPrepared<object>(
    tx,
    "amendments_with_same_words",
    `WITH alike AS (
       SELECT o.id FROM amendment a JOIN amendment o ON o.recommendation_id = a.recommendation_id
       WHERE a.id = $1 AND coalesce(o.amended_text, o.text) IS NOT DISTINCT FROM coalesce(a.amended_text, a.text))
     SELECT ${columnsOf(tx, Amendment, "amendment")} FROM amendment
     WHERE recommendation_id = (SELECT recommendation_id FROM amendment WHERE id = $1)
       AND (id IN (SELECT id FROM alike) OR parent_id IN (SELECT id FROM alike)) ORDER BY number`,
    [amendmentId],
  );
  return sharedWordings(rows.map((row) => toEntity(tx, Amendment, row))).get(amendmentId)!;
}

/** Throws `InvalidState` if the viewer saw another wording. Returns the hash of the current one. */
export function requireWording(wordings: readonly Wording[], amendment: Amendment, seen?: string | null): string {
  const hash = hashIn(wordings, amendment.id);
  if (seen != null && seen !== hash)
    refuseState("WORDING_CHANGED", amendment, "The wording of the amendment has changed. Read it again.");
  return hash;
}

export async function readPositions(tx: EntityManager, wordings: readonly Wording[]): Promise<AmendmentPosition[]> {
  const amendmentId = In(wordings.map((one) => one.amendmentId));
  return positionsOn(wordings, await tx.findBy(AmendmentPosition, { amendmentId }));
}

/** Stores the position of a delegation on all these wordings; null deletes it. Returns whether that changed anything. */
export async function writePosition(
  tx: EntityManager,
  wordings: readonly Wording[],
  { delegationId, isByStaff }: ActingDelegation,
  stance: Stance | null,
): Promise<boolean> {
  const keys = [wordings.map((one) => one.amendmentId), wordings.map((one) => one.wordingHash), delegationId];
  const changed = await (stance === null
    ? queryPrepared(tx, "delete_position", DELETE, keys)
    : queryPrepared(tx, "write_position", WRITE, [...keys, stance, isByStaff]));
  return changed.length > 0;
}

const WRITE = `
  INSERT INTO amendment_position AS p (amendment_id, wording_hash, delegation_id, stance, is_noted_by_staff, taken_at)
  SELECT w.id, w.hash, $3, $4, $5, statement_timestamp() FROM unnest($1::uuid[], $2::text[]) AS w(id, hash)
  ON CONFLICT (amendment_id, wording_hash, delegation_id)
  DO UPDATE SET stance = $4, is_noted_by_staff = $5, taken_at = excluded.taken_at WHERE p.stance <> $4 RETURNING 1`;

const DELETE = `
  WITH deleted AS (
    DELETE FROM amendment_position WHERE amendment_id = ANY($1) AND delegation_id = $3
      AND (amendment_id, wording_hash) IN (SELECT * FROM unnest($1::uuid[], $2::text[])) RETURNING 1)
  SELECT FROM deleted`;

/**
 * Lets the proposer support a new amendment. It gets its own copy of the positions on the same change, because these must stay when
 * the earlier amendment is withdrawn.
 */
export async function startPositions(tx: EntityManager, amendment: Amendment): Promise<void> {
  const { id: amendmentId, proposedById: delegationId, isEnteredByStaff: isByStaff } = amendment;
  const wordings = await readSharedWordings(tx, amendmentId);
  const wordingHash = hashIn(wordings, amendmentId);
  const earlier = wordings.length > 1 ? await readPositions(tx, wordings) : [];
  const copies = earlier.map((position) => ({ ...position, amendmentId, wordingHash }));
  if (copies.length > 0) await tx.insert(AmendmentPosition, copies);
  await writePosition(tx, wordings, { delegationId, isByStaff }, Stance.SUPPORT);
}
