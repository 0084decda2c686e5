/** Returns whether two values of a form are the same. */
export const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

/**
 * Lays the user's changes over what the server has now: takes the user's value where it differs from the one that the user saw,
 * and otherwise the present one.
 */
export function rebase<Values extends object>(seen: Values, mine: Values, present: Values): Values {
  const keys = Object.keys(mine) as (keyof Values)[];
  const changed = keys.filter((key) => !isSame(mine[key], seen[key]));
  return { ...present, ...(Object.fromEntries(changed.map((key) => [key, mine[key]])) as Partial<Values>) };
}

/** A row of a draft. */
interface DraftRow {
  readonly id: string;
  /** How a new row was sent, once for each attempt to save it. */
  readonly sent?: readonly unknown[];
}

/**
 * The response of a save can get lost although it succeeded. This finds the new rows that were saved: each was sent like one of the
 * rows that the server has now. Returns the saved rows by the ids of the new ones.
 */
export function findSaved<Row>(
  draft: readonly DraftRow[],
  present: readonly Row[],
  toInput: (row: Row) => unknown,
): ReadonlyMap<string, Row> {
  const rows = new Set(present);
  const saved = new Map<string, Row>();
  for (const { id, sent = [] } of draft) {
    const row = [...rows].find((one) => sent.some((input) => isSame(input, toInput(one))));
    if (!row) continue;
    saved.set(id, row);
    rows.delete(row);
  }
  return saved;
}
