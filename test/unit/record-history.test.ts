import { expect, it } from "@jest/globals";
import { metIn, splitsIn } from "../../src/domain/documents/summary-record/history.rules.js";
import { Wording } from "../../src/domain/documents/wording.js";

const at = (minute: number): Date => new Date(minute * 60_000);
const event = (minute: number, kind: string, agendaItemId: string | null = null, isSplit?: boolean): any => ({
  at: at(minute),
  kind,
  agendaItemId,
  isSplit,
});

it("a split lasts until the return, whatever changes in between", () => {
  const changes = [true, true, false, true].map((isSplit, minute) => event(minute, "SPLIT_CHANGED", "item", isSplit));
  expect(splitsIn([...changes, event(9, "SPLIT_CHANGED", "other", false)], "item")).toEqual([
    { from: at(0), until: at(2) },
    { from: at(3), until: null },
  ]);
});

it.each([
  ["collected ideas", [event(10, "BREAKOUT_OPENED", "copy"), event(12, "BREAKOUT_CLOSED", "copy")], true],
  ["was collecting them already", [event(5, "BREAKOUT_OPENED", "copy")], true],
  ["met only before", [event(1, "BREAKOUT_OPENED", "copy"), event(2, "BREAKOUT_CLOSED", "copy")], false],
  ["met only afterwards", [event(21, "BREAKOUT_OPENED", "copy")], false],
  ["worked on an item of its own", [event(11, "BREAKOUT_OPENED", "own")], false],
  ["was cancelled", [event(10, "BREAKOUT_OPENED", "copy"), event(11, "ROUND_TABLE_CANCELLED")], false],
  ["was cancelled later", [event(10, "BREAKOUT_OPENED", "copy"), event(30, "ROUND_TABLE_CANCELLED")], true],
])("whether a region that %s has met in a split", (_what, history, hasMet) => {
  expect(metIn({ from: at(10), until: at(20) }, history, "copy")).toBe(hasMet);
});

it("repeats the day of a time only after midnight at the conference", () => {
  const wording = new Wording("EN" as any, "Africa/Nairobi");
  const [evening, late, night] = ["18:00", "20:59", "21:05"].map((time) => new Date(`2026-05-04T${time}Z`));
  expect([wording.when(late!, evening), wording.when(night!, late)]).toEqual(["at 23:59", "on 5 May 2026 at 00:05"]);
});
