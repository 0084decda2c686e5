// A frozen copy for the migration of this folder. Never change it (docs/decisions/0035-releases-and-upgrades.md).

/** Tokens in a row that only the new list has, that only the old list has, or that both have. */
export interface Run {
  readonly added: boolean;
  readonly removed: boolean;
  readonly count: number;
}

/** A way through both lists. `index` is the number of old tokens that it has passed. */
interface Path {
  readonly index: number;
  readonly runs: readonly Run[];
}

/**
 * Compares two lists with the algorithm of Myers. Returns no runs if they differ in more than `maxEdits` tokens. Of equally
 * short results, it chooses the same as `diffArrays` in version 9.0.0 of the package diff.
 */
export function diffTokens(old: readonly string[], now: readonly string[], maxEdits: number): readonly Run[] {
  /** The furthest path on each diagonal, which is the number of removed tokens minus the number of added ones. */
  let paths = new Map<number, Path>();
  for (let edits = 0; edits <= maxEdits; edits += 1) {
    const longer = new Map<number, Path>();
    for (let diagonal = -edits; diagonal <= edits; diagonal += 2) {
      const path = edits === 0 ? { index: 0, runs: [] } : stepTo(diagonal, paths, old.length, now.length);
      if (!path) continue;
      let { index } = path;
      while (index < old.length && old[index] === now[index - diagonal]) index += 1;
      const count = index - path.index;
      const runs = count === 0 ? path.runs : [...path.runs, { added: false, removed: false, count }];
      if (index === old.length && index - diagonal === now.length) return runs;
      longer.set(diagonal, { index, runs });
    }
    paths = longer;
  }
  return [];
}

/** Extends the path of a neighbouring diagonal by one added or removed token; null if neither can go on. */
function stepTo(diagonal: number, paths: Map<number, Path>, oldLength: number, nowLength: number): Path | null {
  const [removing, adding] = [paths.get(diagonal - 1), paths.get(diagonal + 1)];
  const canRemove = removing !== undefined && removing.index < oldLength;
  const canAdd = adding !== undefined && adding.index - diagonal <= nowLength;
  if (canAdd && (!canRemove || removing.index < adding.index))
    return { index: adding.index, runs: withToken(adding.runs, true) };
  return canRemove ? { index: removing.index + 1, runs: withToken(removing.runs, false) } : null;
}

function withToken(runs: readonly Run[], added: boolean): Run[] {
  const last = runs.at(-1);
  const continues = last !== undefined && (added ? last.added : last.removed);
  if (continues) return [...runs.slice(0, -1), { ...last, count: last.count + 1 }];
  return [...runs, { added, removed: !added, count: 1 }];
}
