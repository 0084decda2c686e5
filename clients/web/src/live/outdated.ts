/** The stores and queries of the page that are behind, each with the monotonic time since which. */
const outdated = new Map<unknown, number>();

export function noteOutdated(part: unknown, isOutdated: boolean): void {
  if (!isOutdated) outdated.delete(part);
  else if (!outdated.has(part)) outdated.set(part, performance.now());
}

/** Returns Infinity if nothing is behind. */
export const outdatedSince = (): number => Math.min(...outdated.values());
