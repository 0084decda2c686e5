/**
 * Returns the items that were shown, in their order then and as they are now, and the items that have come since. Items that
 * are gone are left out.
 */
export function keepOrder<Item extends { readonly id: string }>(
  shown: readonly Item[],
  current: readonly Item[],
): { readonly kept: readonly Item[]; readonly waiting: readonly Item[] } {
  const waiting = new Map(current.map((item) => [item.id, item]));
  const kept: Item[] = [];
  for (const { id } of shown) {
    const item = waiting.get(id);
    if (item) kept.push(item);
    waiting.delete(id);
  }
  return { kept, waiting: [...waiting.values()] };
}
