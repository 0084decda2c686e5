import { type EntityManager, In } from "typeorm";
import { columnsOf, queryPrepared, toEntity } from "../../../../platform/database/prepared-statements.js";
import type { Written } from "../../../../platform/database/written.js";
import type { ActingDelegation } from "../../../round-table/acting-delegation.js";
import { Amendment } from "../amendment.entity.js";
import { isInText } from "../amendment.rules.js";
import { AmendmentPosition } from "./position.entity.js";
import { Stance } from "./position.enums.js";
import { effectOf, hashIn, positionsOn, sharedWordings, type Wording } from "./positions.rules.js";

/** Returns the wordings that share the positions of an amendment. */
export async function readSharedWordings(tx: EntityManager, amendmentId: string): Promise<readonly Wording[]> {
  return sharedWordings(await readAlike(tx, amendmentId)).get(amendmentId)!;
}

/** Returns the amendments with the same words as this one, and those to them. */
async function readAlike(tx: EntityManager, amendmentId: string): Promise<Amendment[]> {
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
  return rows.map((row) => toEntity(tx, Amendment, row));
}

export async function readPositions(tx: EntityManager, wordings: readonly Wording[]): Promise<AmendmentPosition[]> {
  const amendmentId = In(wordings.map((one) => one.amendmentId));
  return positionsOn(wordings, await tx.findBy(AmendmentPosition, { amendmentId }));
}

/** Stores the position of a delegation on all these wordings. */
export async function writePosition(
  tx: EntityManager,
  wordings: readonly Wording[],
  { delegationId, isByStaff }: ActingDelegation,
  stance: Stance,
): Promise<void> {
  const keys = [wordings.map((one) => one.amendmentId), wordings.map((one) => one.wordingHash), delegationId];
  await queryPrepared(tx, "write_position", WRITE, [...keys, stance, isByStaff]);
}

const WRITE = `
  INSERT INTO amendment_position AS p (amendment_id, wording_hash, delegation_id, stance, is_noted_by_staff, taken_at)
  SELECT w.id, w.hash, $3, $4, $5, statement_timestamp() FROM unnest($1::uuid[], $2::text[]) AS w(id, hash)
  ON CONFLICT (amendment_id, wording_hash, delegation_id)
  DO UPDATE SET stance = $4, is_noted_by_staff = $5, taken_at = excluded.taken_at WHERE p.stance <> $4`;

/**
 * Lets the proposer support a new amendment, which inherits the opposition to the same change, also from withdrawn and rejected ones.
 * What staff enter replaces no position, because they may have picked the wrong delegation. The chair takes none.
 */
export async function startPositions(
  tx: EntityManager,
  amendment: Amendment,
  { isChair }: { readonly isChair: boolean },
): Promise<void> {
  const { id, proposedById: delegationId, isEnteredByStaff: isByStaff } = amendment;
  const alike = await readAlike(tx, id);
  const shared = sharedWordings(alike);
  const own = shared.get(id)!.filter(({ amendmentId }) => amendmentId === id);
  const effect = effectOf(amendment);
  const earlier = alike.filter((one) => one.id !== id && !isInText(one.state) && effectOf(one) === effect);
  const open = earlier.filter(({ settledAt }) => settledAt === null);
  // The latest one has inherited from those before it, and delegations may have changed their minds since.
  const source = (open.length > 0 ? open : earlier).at(-1);
  const opponentIds = source ? await copyOpposition(tx, shared.get(source.id)!, own) : [];
  if (isChair || (isByStaff && opponentIds.includes(delegationId))) return;
  await writePosition(tx, isByStaff ? own : shared.get(id)!, { delegationId, isByStaff }, Stance.SUPPORT);
}

/** Call it before an amendment is withdrawn: the open ones that make the same change keep the opposition to it. */
export async function handOverOpposition(tx: EntityManager, id: string): Promise<void> {
  const wordings = await readSharedWordings(tx, id);
  const others = wordings.filter(({ amendmentId }) => amendmentId !== id);
  if (others.length > 0) await copyOpposition(tx, wordings, others);
}

/** Gives a new amendment the positions on another one with the same words, of the delegations that are seated at its round table. */
export async function copyPositions(
  tx: EntityManager,
  positions: readonly AmendmentPosition[],
  amendmentId: string,
): Promise<void> {
  const wordingHash = hashIn(await readSharedWordings(tx, amendmentId), amendmentId);
  const rows = positions.map((position) => ({ ...position, amendmentId, wordingHash }));
  await insertCopies(tx, rows);
}

/** Returns the delegations that oppose. */
async function copyOpposition(tx: EntityManager, from: readonly Wording[], to: readonly Wording[]): Promise<string[]> {
  const opposition = (await readPositions(tx, from)).filter(({ stance }) => stance === Stance.OPPOSE);
  const rows = to.flatMap((wording) => opposition.map((position) => ({ ...position, ...wording })));
  await insertCopies(tx, rows);
  return opposition.map(({ delegationId }) => delegationId);
}

/** Call it when amendments to a text are open again. Nobody could take back the opposition of a delegation that has left. */
export async function dropPositionsWithoutSeat(tx: EntityManager, recommendationId: string): Promise<void> {
  await tx.query(
    `DELETE FROM amendment_position p USING amendment o
     WHERE o.id = p.amendment_id AND o.recommendation_id = $1 AND o.settled_at IS NULL AND NOT ${hasSeat("o.id", "p.delegation_id")}`,
    [recommendationId],
  );
}

/** SQL condition: the delegation has a seat at the round table of the amendment. */
const hasSeat = (amendmentId: string, delegationId: string): string => `EXISTS (
  SELECT FROM amendment a JOIN seat s ON s.round_table_id = a.round_table_id AND s.ended_at IS NULL
  WHERE a.id = ${amendmentId} AND s.delegation_id = ${delegationId})`;

type PositionCopy = Written<
  AmendmentPosition,
  "amendmentId" | "wordingHash" | "delegationId" | "stance" | "isNotedByStaff" | "takenAt"
>;

async function insertCopies(tx: EntityManager, copies: readonly PositionCopy[]): Promise<void> {
  if (copies.length > 0) await tx.query(COPY, [JSON.stringify(copies)]);
}

const COPY = `
  INSERT INTO amendment_position AS p (amendment_id, wording_hash, delegation_id, stance, is_noted_by_staff, taken_at)
  SELECT * FROM json_to_recordset($1)
    AS r("amendmentId" uuid, "wordingHash" text, "delegationId" uuid, stance text, "isNotedByStaff" boolean, "takenAt" timestamptz)
  WHERE ${hasSeat('r."amendmentId"', 'r."delegationId"')}
  ON CONFLICT (amendment_id, wording_hash, delegation_id)
  DO UPDATE SET stance = excluded.stance, is_noted_by_staff = excluded.is_noted_by_staff WHERE p.stance <> excluded.stance`;
