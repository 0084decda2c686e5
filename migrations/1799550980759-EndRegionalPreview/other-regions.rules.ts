/** Some bureaus, and the numbers of them that can have chosen an option, for all that a reader knows, in rising order. */
export interface Unknown {
  readonly bureaus: number;
  readonly possible: readonly number[];
}

/**
 * Whether the figures of the other regions together give away what all bureaus of one part answered. They can, because a missing
 * figure says something too: if a region of 30 shows none, and with one further bureau there are 5, then it had 4 and that bureau
 * is the fifth. Readers also know their own answer. The result depends only on what a reader would see, so leaving the figures
 * out reveals nothing.
 */
export function revealsPart(parts: readonly Unknown[], sums: readonly number[]): boolean {
  // Equal parts give equal results, and trying each of 40 regions against each other would block the server.
  const kinds = [...Map.groupBy(parts.keys(), (index) => JSON.stringify(parts[index])).values()];
  const targets = kinds.map(([first]) => first!);
  const readersOf = (target: number): (number | null)[] => [
    null,
    target,
    ...kinds.flatMap((equal) => equal.find((index) => index !== target) ?? []),
  ];
  return targets.some((target) =>
    readersOf(target).some((reader) => {
      const others = parts[target]!.bureaus - (reader === target ? 1 : 0);
      const cases = (reader === null ? [0] : [0, 1]).map((own) => fittingCounts(parts, target, reader, own));
      const counts = sums.map((sum) => cases.map((fitting) => fitting(sum)).filter((some) => some.length > 0));
      const placed = counts.reduce((total, ofOption) => total + Math.max(0, ...ofOption.map((some) => some[0]!)), 0);
      return others > 0 && (placed >= others || counts.flat().some((some) => some.at(-1) === 0));
    }),
  );
}

/**
 * Returns a function that tells, for the sum of an option, how many of the target's bureaus can have chosen it, in rising order.
 * `reader` is the part of the reader, whose bureau is not counted, and `own` is 1 if it chose the option.
 */
function fittingCounts(
  parts: readonly Unknown[],
  target: number,
  reader: number | null,
  own: number,
): (sum: number) => number[] {
  const possible = parts.map(({ bureaus, possible }, index) =>
    index === reader ? possible.map((count) => count - own).filter((count) => count >= 0 && count < bureaus) : possible,
  );
  const elsewhere = possible.reduce((sums, counts, index) => (index === target ? sums : addEach(sums, counts)), 1n);
  return (sum) =>
    possible[target]!.filter((count) => count <= sum - own && (elsewhere >> BigInt(sum - own - count)) & 1n);
}

/** `sums` is a set of numbers, with one bit for each. */
const addEach = (sums: bigint, counts: readonly number[]): bigint =>
  counts.reduce((all, count) => all | (sums << BigInt(count)), 0n);
