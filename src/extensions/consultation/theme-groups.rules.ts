import { revealsPart, type Unknown } from "./other-regions.rules.js";
import type { ThemeGroup } from "./theme.entity.js";

/**
 * A group is shown only if at least this many of its bureaus mentioned the theme, and at least as many did not. Everybody knows
 * which bureaus a region has. So “all of them” or “all but one” would also reveal what single bureaus answered.
 */
export const MIN_BUREAUS = 5;

/** How many bureaus a region has, and how many of them mentioned a theme. */
export interface RegionCount {
  readonly regionId: string | null;
  readonly bureaus: number;
  readonly mentions: number;
}

/** Counts the bureaus of each region, and those that mentioned a theme. The keys of `bureaus` are the ids of their delegations. */
export function countByRegion(
  bureaus: ReadonlyMap<string, { readonly regionId: string | null }>,
  mentioning: ReadonlySet<string>,
): RegionCount[] {
  const regionIds = new Set([...bureaus.values()].map(({ regionId }) => regionId));
  return [...regionIds].map((regionId) => {
    const ofRegion = [...bureaus].filter(([, bureau]) => bureau.regionId === regionId);
    return { regionId, bureaus: ofRegion.length, mentions: ofRegion.filter(([id]) => mentioning.has(id)).length };
  });
}

/**
 * Returns the groups of bureaus that may be shown for a theme. No bureau is in two groups, and there is no total. So nobody can
 * subtract one number from another to learn about a smaller group.
 */
export function themeGroups(regions: readonly RegionCount[]): ThemeGroup[] {
  return optionGroups(regions.map((region) => ({ ...region, choices: [region.mentions] })))[0] ?? [];
}

function isLargeEnough({ bureaus, mentions }: Omit<RegionCount, "regionId">): boolean {
  return mentions >= MIN_BUREAUS && bureaus - mentions >= MIN_BUREAUS;
}

/** How many bureaus a region has, and how many of them chose each option. A bureau chooses one option, or does not answer. */
export interface RegionChoices {
  readonly regionId: string | null;
  readonly bureaus: number;
  /** One number for each option, in their order. */
  readonly choices: readonly number[];
}

/**
 * Returns, for each option of a question, the groups of bureaus that may be shown. The rules are those for themes. Because a bureau
 * chooses only one option, the bureaus of a region that chose none of the options shown must also be large enough together.
 */
export function optionGroups(regions: readonly RegionChoices[]): ThemeGroup[][] {
  const shown = regions.filter((region) => region.regionId !== null && shownOptions(region).size > 0);
  const others = regions.filter((region) => !shown.includes(region));
  const options = [...(regions[0]?.choices.keys() ?? [])];
  const rest = {
    regionId: null,
    bureaus: others.reduce((sum, { bureaus }) => sum + bureaus, 0),
    choices: options.map((option) => others.reduce((sum, { choices }) => sum + choices[option]!, 0)),
  };
  const sums = [...shownOptions(rest)].map((option) => rest.choices[option]!);
  const isRestShown = sums.length > 0 && !revealsPart(partsOf(others), sums);
  const groups = (isRestShown ? [...shown, rest] : shown).map((region) => ({
    ...region,
    options: shownOptions(region),
  }));
  return options.map((option) =>
    groups
      .filter((group) => group.options.has(option))
      .map(({ regionId, choices }) => ({ regionId, bureauCount: choices[option]! })),
  );
}

/** Returns what readers know of the regions that show no figure. Those that never show one are alike to them, and form one part. */
function partsOf(hidden: readonly RegionChoices[]): Unknown[] {
  const upTo = (bureaus: number): number[] => Array.from({ length: bureaus + 1 }, (_, count) => count);
  const small = hidden.filter((region) => !canBeShown(region)).reduce((sum, { bureaus }) => sum + bureaus, 0);
  return [
    ...hidden.filter(canBeShown).map(({ bureaus }) => ({
      bureaus,
      possible: upTo(bureaus).filter((mentions) => !isLargeEnough({ bureaus, mentions })),
    })),
    ...(small > 0 ? [{ bureaus: small, possible: upTo(small) }] : []),
  ];
}

/** Whether some answers would give the region a figure of its own. */
export function canBeShown({ regionId, bureaus }: RegionChoices): boolean {
  return regionId !== null && bureaus >= 2 * MIN_BUREAUS;
}

/** Returns the options whose numbers may be shown for a region: the most frequent ones, as long as enough other bureaus remain. */
function shownOptions({ bureaus, choices }: RegionChoices): ReadonlySet<number> {
  const shown = new Set<number>();
  let remaining = bureaus;
  for (const [option, mentions] of [...choices.entries()].sort(([, one], [, other]) => other - one)) {
    if (!isLargeEnough({ bureaus: remaining, mentions })) continue;
    shown.add(option);
    remaining -= mentions;
  }
  return shown;
}
