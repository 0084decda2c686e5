/** Returns the value with the greatest weight in all; undefined if there are no items. */
export function usual<Item>(
  items: readonly Item[],
  valueOf: (item: Item) => number,
  weightOf: (item: Item) => number = () => 1,
): number | undefined {
  const weights = new Map<number, number>();
  for (const item of items) {
    const value = valueOf(item);
    weights.set(value, (weights.get(value) ?? 0) + weightOf(item));
  }
  return [...weights].sort((one, other) => other[1] - one[1])[0]?.[0];
}

/** The size of most letters, in half points. */
export function usualSize(items: readonly { readonly size: number; readonly text: string }[]): number {
  return (
    usual(
      items,
      ({ size }) => Math.round(size * 2) / 2,
      ({ text }) => text.length,
    ) ?? 0
  );
}

/** Returns the value below which this share of the values lies. */
export function quantile(values: readonly number[], share: number): number | undefined {
  return values.toSorted((one, other) => one - other)[Math.floor(values.length * share)];
}
