/** A row of a table of results. Null: not measured. */
export type Row = Readonly<Record<string, string | number | boolean | null>>;

/**
 * Returns one row for all samples with the same labels: the labels, and the median of each value. Values that are missing or
 * NaN are left out. A ratio should compare two samples of one round, because other activity on the machine affects both.
 */
export function medianRows<Sample>(
  samples: readonly Sample[],
  labelsOf: (sample: Sample) => Row,
  valuesOf: (sample: Sample) => Readonly<Record<string, number | null | undefined>>,
): Row[] {
  return [...groupBy(samples, (sample) => JSON.stringify(labelsOf(sample))).values()].map((group) => {
    const values = group.map(valuesOf);
    const medians = Object.keys(values[0]!).map((name): [string, number | null] => {
      const measured = values.map((one) => one[name] ?? Number.NaN).filter(Number.isFinite);
      return [name, measured.length === 0 ? null : roundTo(median(measured), 2)];
    });
    return { ...labelsOf(group[0]!), ...Object.fromEntries(medians) };
  });
}

/** Returns NaN for an empty list. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return (sorted[Math.floor(middle)]! + sorted[Math.ceil(middle)]!) / 2;
}

/** Returns NaN if one of the two was not measured. */
export function ratio(value: number | null | undefined, reference: number | null | undefined): number {
  return (value ?? Number.NaN) / (reference ?? Number.NaN);
}

/** Returns the smallest value that is not exceeded by `percent` per cent of all values; NaN for an empty list. */
export function percentile(values: readonly number[], percent: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.max(0, Math.ceil((sorted.length * percent) / 100) - 1)] ?? Number.NaN;
}

/** Reverses the order in every second round, so that no item always comes first. */
export function alternateOrder<T>(items: readonly T[], round: number): T[] {
  return round % 2 === 0 ? [...items] : [...items].reverse();
}

export function roundTo(value: number, digits = 1): number {
  return Number(value.toFixed(digits));
}

/** Groups items by key. Groups and items keep their order. */
function groupBy<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>();
  for (const item of items) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item]);
  return groups;
}

export function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
