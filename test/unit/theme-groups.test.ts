import { describe, expect, it } from "@jest/globals";
import { optionGroups, type RegionCount, themeGroups } from "../../src/extensions/consultation/theme-groups.rules.js";

const region = (regionId: string | null, bureaus: number, mentions: number): RegionCount => ({
  regionId,
  bureaus,
  mentions,
});

describe("the groups of a theme", () => {
  it("show a region only if at least 5 bureaus mentioned the theme and at least 5 did not", () => {
    for (const [bureaus, mentions, isShown] of [
      [10, 5, true],
      [10, 4, false],
      [10, 6, false],
      [54, 49, true],
      [54, 50, false],
      [9, 5, false],
      [5, 5, false],
    ] as const)
      expect([bureaus, mentions, themeGroups([region("A", bureaus, mentions)]).length]).toEqual([
        bureaus,
        mentions,
        isShown ? 1 : 0,
      ]);
  });

  it("combine the other regions, also bureaus without a region, and hide them if they are still too few", () => {
    const africa = region("A", 50, 20);
    expect(themeGroups([africa, region("B", 30, 3), region("C", 20, 2), region(null, 1, 1)])).toEqual([
      { regionId: "A", bureauCount: 20 },
      { regionId: null, bureauCount: 6 },
    ]);
    expect(themeGroups([africa, region("B", 30, 3), region("C", 20, 1)])).toEqual([{ regionId: "A", bureauCount: 20 }]);
  });

  it("hide the other regions if their sum and the missing figures give an answer away", () => {
    // B shows no figure, so it has at most 4. The fifth is then the only bureau of C.
    expect(themeGroups([region("B", 30, 4), region("C", 1, 1)])).toEqual([]);
    // Only 10 and 4 make 14, so all of B have mentioned it.
    expect(themeGroups([region("B", 10, 10), region("C", 30, 4)])).toEqual([]);
  });
});

describe("the groups of an option", () => {
  const choices = (regionId: string | null, bureaus: number, ...counts: number[]) => ({
    regionId,
    bureaus,
    choices: counts,
  });

  it("leave at least 5 bureaus of a region that chose none of the options shown", () => {
    for (const [bureaus, counts, shown] of [
      [12, [6, 6], [6, null]], // 12 - 6 - 6 = 0: together they would show that everybody has answered
      [17, [6, 6], [6, 6]],
      [16, [5, 7], [null, 7]],
      [31, [4, 20, 6], [null, 20, 6]],
      [10, [6, 0], [null, null]],
    ] as const) {
      const groups = optionGroups([choices("A", bureaus, ...counts)]);
      expect([bureaus, groups.map(([group]) => group?.bureauCount ?? null)]).toEqual([bureaus, shown]);
    }
  });

  it("combine the regions that show no option, so that no bureau is in two groups", () => {
    const regions = [choices("A", 30, 10, 3), choices("B", 20, 4, 3), choices(null, 9, 3, 3)];
    expect(optionGroups(regions)).toEqual([
      [
        { regionId: "A", bureauCount: 10 },
        { regionId: null, bureauCount: 7 },
      ],
      [{ regionId: null, bureauCount: 6 }],
    ]);
  });
});
