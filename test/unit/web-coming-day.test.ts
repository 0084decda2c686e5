import { expect, it } from "@jest/globals";
import { comingDay } from "../../clients/web/src/features/delegation/coming-day.js";
import { ConferenceTimes } from "../../clients/web/src/messages/formats.js";

const times = new ConferenceTimes({ timeZone: "Pacific/Auckland", city: "Auckland" });
/** 23:00 on 5 April in Auckland. */
const now = Date.parse("2027-04-05T11:00:00Z");
const [today, tomorrow] = ["2027-04-04T22:00:00Z", "2027-04-05T21:00:00Z"];
const sittings = (...starts) => starts.map((startsAt) => ({ startsAt, isCancelled: false }));

it.each([
  ["its first sitting is tomorrow at the conference", { sittings: sittings(tomorrow) }, "2027-04-06"],
  [
    "it has no time, and the conference lies ahead",
    { sittings: sittings(null), conference: { startsOn: "2027-05-01" } },
    "2027-05-01",
  ],
  [
    "today's sitting is cancelled",
    { sittings: [{ startsAt: today, isCancelled: true }, ...sittings(tomorrow)] },
    "2027-04-06",
  ],
  ["it has ended for today", { state: "SUSPENDED", sittings: sittings(today), resumesAt: tomorrow }, "2027-04-06"],
  ["it is late for today's sitting", { sittings: sittings(today, tomorrow) }, undefined],
  ["it has no time, and the conference has begun", {}, undefined],
  ["it has opened early", { state: "OPEN", sittings: sittings(tomorrow) }, undefined],
  ["it takes part in a split", { splitItem: { id: "item" }, sittings: sittings(tomorrow) }, undefined],
])("the day that a round table waits for, if %s", (_, values, date) => {
  const usual = {
    state: "SCHEDULED",
    splitItem: null,
    resumesAt: null,
    sittings: [],
    conference: { startsOn: "2027-04-05" },
  };
  expect(comingDay({ ...usual, ...values }, times, now)?.date).toBe(date);
});
