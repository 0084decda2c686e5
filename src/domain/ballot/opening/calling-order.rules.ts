/** Returns the ids in the order of a roll-call vote: the order of the delegations, starting with `first`. */
export function callingOrder(ids: readonly string[], first: string | null): string[] {
  const start = Math.max(0, first === null ? 0 : ids.indexOf(first));
  return [...ids.slice(start), ...ids.slice(0, start)];
}
