import type { Line } from "../parts/types.js";

/** Votes wait while a part is enrolled, so a part should take only a moment. */
const PART_LINES = 500;

/** Divides lines into parts for one request each. A delegation stays together, because its old and new head depend on each other. */
export function partsOf<Item extends Pick<Line, "country">>(lines: readonly Item[]): Item[][] {
  const delegations = new Map<string, Item[]>();
  for (const line of lines) if (!delegations.get(line.country)?.push(line)) delegations.set(line.country, [line]);
  const parts: Item[][] = [];
  for (const own of delegations.values()) {
    const last = parts.at(-1);
    if (last && last.length + own.length <= PART_LINES) last.push(...own);
    else parts.push(own);
  }
  return parts;
}
