import type { EntityManager } from "typeorm";
import { queryPrepared } from "../../../../platform/database/prepared-statements.js";
import { joinKey } from "../../../../platform/graphql/context.js";
import { Stance } from "./position.enums.js";
import type { Wording } from "./positions.rules.js";

export interface NewPosition {
  readonly delegationId: string;
  /** Null takes the position back. */
  readonly stance: Stance | null;
  readonly isNotedByStaff: boolean;
}

/** Positions that change in memory until `write`. */
interface LockedPositions {
  /** Whether the delegation has this stance on all the wordings. */
  has(position: NewPosition): boolean;
  /** As in `positionsOn()`, opposition to one of the wordings counts. */
  stanceOf(delegationId: string): Stance | null;
  /** Where the delegation has this stance already, the position keeps its time and who noted it. */
  set(position: NewPosition): void;
  write(): Promise<void>;
}

/**
 * Locks the positions that these wordings share, and reads those of some delegations. The row of the first amendment is the
 * lock for all of them, so the caller must have locked the text, which keeps the list of wordings as it is.
 */
export async function lockPositions(
  tx: EntityManager,
  wordings: readonly Wording[],
  delegationIds: readonly string[],
): Promise<LockedPositions> {
  const amendmentIds = wordings.map(({ amendmentId }) => amendmentId);
  await queryPrepared(tx, "lock_positions", "SELECT FROM amendment WHERE id = $1 FOR NO KEY UPDATE", [amendmentIds[0]]);
  const rows = await queryPrepared<{ amendment_id: string; delegation_id: string; stance: Stance | null }>(
    tx,
    "read_stances",
    READ,
    [amendmentIds, wordings.map(({ wordingHash }) => wordingHash), delegationIds],
  );
  const stances = new Map(rows.map((row) => [joinKey(row.amendment_id, row.delegation_id), row.stance]));
  const changed = new Map<string, Wording & NewPosition>();
  const wordingsWithout = ({ delegationId, stance }: NewPosition): Wording[] =>
    wordings.filter(({ amendmentId }) => (stances.get(joinKey(amendmentId, delegationId)) ?? null) !== stance);
  return {
    has: (position) => wordingsWithout(position).length === 0,
    stanceOf(delegationId) {
      const own = amendmentIds.flatMap((amendmentId) => stances.get(joinKey(amendmentId, delegationId)) ?? []);
      return own.includes(Stance.OPPOSE) ? Stance.OPPOSE : (own[0] ?? null);
    },
    set(position) {
      for (const wording of wordingsWithout(position)) {
        const key = joinKey(wording.amendmentId, position.delegationId);
        stances.set(key, position.stance);
        changed.set(key, { ...wording, ...position });
      }
    },
    async write() {
      if (changed.size > 0)
        await queryPrepared(tx, "write_positions", WRITE, [JSON.stringify([...changed.values()]), amendmentIds]);
    },
  };
}

// A hash covers the id of its amendment, so the two lists need not be paired.
const READ = `
  SELECT amendment_id, delegation_id, stance FROM amendment_position
  WHERE amendment_id = ANY($1) AND wording_hash = ANY($2) AND delegation_id = ANY($3)`;

// The list names each row once, so the two parts touch different rows.
const WRITE = `
  WITH wanted AS (
    SELECT * FROM json_to_recordset($1)
      AS w("amendmentId" uuid, "wordingHash" text, "delegationId" uuid, stance text, "isNotedByStaff" boolean)
  ), deleted AS (
    DELETE FROM amendment_position WHERE amendment_id = ANY($2) AND (amendment_id, wording_hash, delegation_id)
      IN (SELECT "amendmentId", "wordingHash", "delegationId" FROM wanted WHERE stance IS NULL)
  )
  INSERT INTO amendment_position (amendment_id, wording_hash, delegation_id, stance, is_noted_by_staff, taken_at)
  SELECT *, statement_timestamp() FROM wanted WHERE stance IS NOT NULL
  ON CONFLICT (amendment_id, wording_hash, delegation_id)
  DO UPDATE SET stance = excluded.stance, is_noted_by_staff = excluded.is_noted_by_staff, taken_at = excluded.taken_at`;
