import { describe, expect, it } from "@jest/globals";
import {
  exactFigures,
  type RegionAnswers,
  regionalFigures,
  totalFigures,
  totalMentions,
} from "../../src/extensions/consultation/tally.rules.js";
import { random } from "../support/seed.js";

/** How many delegations of a region gave no answer, the first one and the second one. */
type Counts = readonly [number, number, number];
type World = readonly Counts[];
/** Returns all that a reader ever gets. */
type View = (regions: RegionAnswers[], isTheme: boolean) => unknown;

const totals = (regions: RegionAnswers[], isTheme: boolean, hasPreview: boolean): unknown =>
  isTheme
    ? [
        totalMentions(regions, hasPreview),
        totalFigures(
          regions.map((region) => ({ ...region, choices: [] })),
          hasPreview,
        ),
      ]
    : totalFigures(regions, hasPreview);
/** What somebody who chaired all regions has seen of a stored consultation with `hasRegionalPreview`. */
const preview = (regions: RegionAnswers[]): unknown =>
  regionalFigures(regions).options.map((tally) => tally.regions.filter(({ regionId }) => regionId !== null));

const VIEWS: Readonly<Record<string, View>> = {
  "regional figures": (regions) => regionalFigures(regions),
  totals: (regions, isTheme) => totals(regions, isTheme, false),
  "totals after a preview": (regions, isTheme) => [preview(regions), totals(regions, isTheme, true)],
};

/** The sizes of the regions: some at the limits of the rules, and some by chance. */
const CONFERENCES = [
  [3, 2],
  [4, 2],
  [10, 1],
  [15, 2],
  [11, 4],
  [10, 6],
  [10, 10],
  [10, 1, 1],
  [10, 3, 2],
  ...Array.from({ length: 2 }, () => [random.int(6, 16), random.int(1, 8)]),
];

describe("the figures of a consultation, for all answers that its delegations can give", () => {
  it.each(Object.keys(VIEWS))("reveal no answer of a delegation or a small group as %s", (name) => {
    const found = CONFERENCES.flatMap((sizes) =>
      [false, true].flatMap((isTheme) => leaks(sizes, isTheme, VIEWS[name]!)),
    );
    expect(found.slice(0, 5)).toEqual([]);
  });

  it.each<[string, View]>([
    ["totals beside regional figures", (regions) => [regionalFigures(regions), totalFigures(regions, false)]],
    ["totals that ignore a preview", (regions) => [preview(regions), totalFigures(regions, false)]],
    ["unanimous totals", (regions) => exactFigures(regions).options.map(({ count }) => count)],
  ])("would reveal one as %s", (_name, view) => {
    expect(leaks([12, 2], false, view)).not.toEqual([]);
  });
});

describe("published totals", () => {
  const region = (regionId: string, bureaus: number, ...choices: number[]): RegionAnswers => ({
    regionId,
    bureaus,
    choices,
    answers: choices.reduce((sum, count) => sum + count),
  });
  const shown = (hasPreview: boolean, ...regions: RegionAnswers[]): string => {
    const { answerCount, options } = totalFigures(regions, hasPreview);
    return `${options.map(({ count, isExact }) => (isExact ? count : `≥${count}`)).join(" ")} of ${answerCount}`;
  };

  it("are exact from 6 answers on, unless at most 2 differ", () => {
    expect(shown(false, region("A", 50, 3, 2, 0))).toBe("≥0 ≥0 ≥0 of 5");
    expect(shown(false, region("A", 50, 3, 2, 0), region("B", 1, 0, 1, 0))).toBe("3 3 0 of 6");
    expect(shown(false, region("A", 50, 20, 2, 1))).toBe("20 2 1 of 23");
    expect(shown(false, region("A", 50, 21, 1, 1))).toBe("≥21 ≥0 ≥0 of 23");
    expect(shown(false, region("A", 50, 23, 0, 0))).toBe("≥21 ≥0 ≥0 of 23");
  });

  it("stay exact after a preview, unless a small region would remain", () => {
    expect(shown(true, region("A", 50, 20, 9), region("B", 12, 1, 2))).toBe("21 11 of 32");
    expect(shown(true, region("A", 50, 20, 9), region("B", 3, 1, 2))).toBe("≥20 ≥9 of null");
  });
});

/**
 * Sorts all worlds by what a reader sees in them, also of the own answer. Something can be computed if it is the same in all worlds
 * that look alike. Delegations of one region can change places, so their answers are open unless they all gave the same.
 * That a group gave none of the answers is not protected: a total of 0 says so.
 */
function leaks(sizes: readonly number[], isTheme: boolean, view: View): string[] {
  const alike = Map.groupBy(worldsOf(sizes), (world) => JSON.stringify(view(regionsOf(world, isTheme), isTheme)));
  const readers = [null, ...sizes.flatMap((_, region) => [0, 1, 2].map((answer) => ({ region, answer })))];
  return [...alike.values()].flatMap((worlds) =>
    readers.flatMap((reader) => {
      const possible = reader ? worlds.filter((world) => world[reader.region]![reader.answer]! > 0) : worlds;
      if (possible.length === 0) return [];
      return sizes.flatMap((size, region) => {
        const own = reader?.region === region ? reader.answer : null;
        const others = own === null ? size : size - 1;
        const chosen = (world: World): number[] =>
          (isTheme ? [1] : [1, 2]).map((answer) => world[region]![answer]! - (answer === own ? 1 : 0));
        const first = chosen(possible[0]!);
        const matters = first.some((count) => count > 0 && (others < 5 || count === others));
        const isKnown = matters && possible.every((world) => chosen(world).join() === first.join());
        return isKnown ? [JSON.stringify({ isTheme, world: possible[0], reader, region })] : [];
      });
    }),
  );
}

function worldsOf([size, ...others]: readonly number[]): World[] {
  if (size === undefined) return [[]];
  const upTo = (most: number): number[] => Array.from({ length: most + 1 }, (_, count) => count);
  const own = upTo(size).flatMap((first) =>
    upTo(size - first).map((second): Counts => [size - first - second, first, second]),
  );
  return worldsOf(others).flatMap((rest) => own.map((counts) => [counts, ...rest]));
}

/** For a theme, the first answer mentions it and the second does not. */
function regionsOf(world: World, isTheme: boolean): RegionAnswers[] {
  return world.map(([none, first, second], index) => ({
    regionId: String(index),
    bureaus: none + first + second,
    answers: first + second,
    choices: isTheme ? [first] : [first, second],
  }));
}
