import { describe, expect, it } from "@jest/globals";
import { findNextSitting } from "../../clients/web/src/parts/time/next-sitting.js";
import { groupByDay } from "../../clients/web/src/features/programme/days.js";

const at = (hour: number): string => new Date(Date.UTC(2019, 3, 9, hour)).toISOString();
const sitting = (id: string, from: number | null, until: number | null = null, more = {}) => ({
  id,
  startsAt: from === null ? null : at(from),
  endsAt: until === null ? null : at(until),
  isCancelled: false,
  isMine: true,
  ...more,
});
const nextAt = (hour: number, ...sittings: ReturnType<typeof sitting>[]): string | undefined =>
  findNextSitting(sittings, Date.parse(at(hour)))?.id;

describe("findNextSitting()", () => {
  it("returns the sitting that is taking place, then the next one", () => {
    const sittings = [sitting("a", 9, 11), sitting("b", 12, 13)];
    expect([8, 9, 10, 11, 12, 13].map((hour) => nextAt(hour, ...sittings))).toEqual([
      "a",
      "a",
      "a",
      "b",
      "b",
      undefined,
    ]);
  });

  it("leaves out cancelled sittings, those of others, and those without a time", () => {
    const cancelled = sitting("a", 9, 11, { isCancelled: true });
    const foreign = sitting("b", 9, 11, { isMine: false });
    expect(nextAt(8, cancelled, foreign, sitting("c", 10), sitting("d", null))).toBe("c");
  });

  it("takes the later one of two sittings that overlap, because an earlier one may have no end", () => {
    expect(nextAt(10, sitting("a", 9), sitting("b", 10, 11))).toBe("b");
  });
});

describe("groupByDay()", () => {
  it("groups sittings by their date at the conference, in the order of time", () => {
    const inAuckland = (moment: string): string =>
      new Date(Date.parse(moment) + 12 * 3_600_000).toISOString().slice(0, 10);
    const days = groupByDay([sitting("c", null), sitting("b", 13), sitting("a", 9)], inAuckland);
    expect(days.map(({ date, sittings }) => [date, sittings.map(({ id }) => id).join()])).toEqual([
      ["2019-04-09", "a"],
      ["2019-04-10", "b"],
      [null, "c"],
    ]);
  });
});
