import { execFileSync } from "node:child_process";
import { expect, it } from "@jest/globals";
import { addDays, dayOf, daysBetween, sameTimeLater } from "../../src/domain/conference/clock-times.rules.js";
import { isTimeZone } from "../../src/domain/conference/structure.rules.js";

// In 2027, the clocks of Paris skip 02:00 to 03:00 on 28 March, and show that hour twice on 31 October.
it.each([
  ["into summer time", "2027-03-27T09:00+01:00", 1, "2027-03-28T09:00+02:00"],
  ["out of summer time", "2027-10-30T09:00+02:00", 1, "2027-10-31T09:00+01:00"],
  ["back across the change", "2027-03-29T09:00+02:00", -2, "2027-03-27T09:00+01:00"],
  ["into the skipped hour", "2027-03-27T02:30+01:00", 1, "2027-03-28T03:30+02:00"],
  ["from summer into the repeated hour", "2027-10-30T02:30+02:00", 1, "2027-10-31T02:30+02:00"],
  ["from winter into the repeated hour", "2027-11-01T02:30+01:00", -1, "2027-10-31T02:30+01:00"],
  ["by no day in the repeated hour", "2027-10-31T02:30+01:00", 0, "2027-10-31T02:30+01:00"],
])("moves a time of day %s", (_title, time, days, later) => {
  expect(sameTimeLater(new Date(time), days, "Europe/Paris")).toEqual(new Date(later));
});

it("keeps the time of day in another zone", () => {
  const time = sameTimeLater(new Date("2027-03-13T09:00+01:00"), 1, "Europe/Paris", "America/New_York");
  expect(time).toEqual(new Date("2027-03-14T09:00-04:00"));
});

it.each([
  ["2027-03-27T22:59Z", "Europe/Paris", "2027-03-27"],
  ["2027-03-28T22:00Z", "Europe/Paris", "2027-03-29"],
  ["2027-03-28T15:00Z", "JST", "2027-03-29"],
  ["2027-03-28T03:59Z", "SystemV/AST4", "2027-03-27"],
])("finds the day of %s in %s", (time, zone, day) => {
  expect(dayOf(new Date(time), zone)).toBe(day);
});

it("counts days across a leap day", () => {
  expect([addDays("2028-02-28", 2), daysBetween("2028-03-01", "2027-03-01")]).toEqual(["2028-03-01", -366]);
});

it("accepts only time zones in which it can calculate", () => {
  expect(["Asia/Calcutta", "JST", "SystemV/AST4", "+01:00", "Lyon"].filter(isTimeZone)).toEqual([
    "Asia/Calcutta",
    "JST",
  ]);
});

it("works in a build of Node without Temporal", () => {
  const script = `
    import { dayOf, sameTimeLater } from "./src/domain/conference/clock-times.rules.ts";
    const later = sameTimeLater(new Date("2027-03-27T00:30+01:00"), 2, "Europe/Paris");
    console.log(typeof Temporal, later.toISOString(), dayOf(later, "Europe/Paris"));`;
  const options = ["--no-harmony-temporal", "--input-type=module", "--eval", script];
  expect(execFileSync(process.execPath, options, { encoding: "utf8" })).toBe(
    "undefined 2027-03-28T22:30:00.000Z 2027-03-29\n",
  );
});

it("accepts every time zone that Node lists, and those of fixed offsets", () => {
  const zones = [...Intl.supportedValuesOf("timeZone"), "UTC", "Etc/GMT+5", "Etc/GMT-14"];
  expect(zones.filter((zone) => !isTimeZone(zone))).toEqual([]);
});

it("refuses a time zone with a letter outside of ASCII, also after the right name was used", () => {
  const withKelvinSign = "Asia/To\u212Ayo";
  expect(["Asia/Tokyo", withKelvinSign].filter(isTimeZone)).toEqual(["Asia/Tokyo"]);
});
