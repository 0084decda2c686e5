import { expect, it } from "@jest/globals";
import { REGION_CODE, ROUND_TABLE_CODE, SERIES_CODE } from "../../src/domain/conference/structure.rules.js";
import { regionCodeFor, roundTableCodeFor, seriesCodeFor } from "../../src/domain/structure/derive-codes.rules.js";

const NONE = new Set<string>();

it("derives codes from the words that tell titles apart", () => {
  expect(seriesCodeFor("15th Annual Conference of Heads of National Central Bureaus", NONE)).toBe("ACHNCB");
  expect(regionCodeFor("Asia and South Pacific", NONE)).toBe("ASIA_SOUTH_PACIFIC");
  expect(roundTableCodeFor("Table ronde des Amériques", NONE)).toBe("AME");
});

it.each(["أفريقيا", "2027", "A", "É", "—", "x".repeat(300), "Round table"])(
  "finds 100 different valid codes for %s",
  (title) => {
    for (const [derive, { pattern }] of [
      [seriesCodeFor, SERIES_CODE],
      [regionCodeFor, REGION_CODE],
      [roundTableCodeFor, ROUND_TABLE_CODE],
    ] as const) {
      const taken = new Set<string>();
      for (let count = 0; count < 100; count += 1) taken.add(derive(title, taken));
      expect([...taken].filter((code) => pattern.test(code))).toHaveLength(100);
    }
  },
);
