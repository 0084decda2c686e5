import { expect, it } from "@jest/globals";
import { captionOf, lastJoined } from "../../clients/web/src/pages/demo/caption.js";

const split = (...steps: string[]) => ({
  splitItem: { regionalItems: steps.map((plannedStep) => ({ breakout: { plannedStep } })) },
});
const item = (fields: object) => ({ agendaItems: [{ state: "UNDER_DISCUSSION", recommendations: [], ...fields }] });
const text = (state: string, ...ballots: object[]) => ({ state, ballots, originRegions: [] });
const showing = (id: string, ...regions: string[]) => ({
  ...item({ recommendations: regions.map((code) => ({ ...text("PROPOSED"), id: code, originRegions: [{ code }] })) }),
  focus: { recommendationId: id },
});
const afterMerge = (...texts: object[]) => item({ recommendations: [text("MERGED"), ...texts] });
const consensus = (state: string, outcome?: string) => ({ mode: "CONSENSUS", state, decision: outcome && { outcome } });
const onChange = (state: string) => ({ mode: "RECORDED", state, amendment: {} });
const [OPEN, OBJECTED, AGREED] = [
  consensus("OPEN"),
  consensus("CLOSED", "NO_CONSENSUS"),
  consensus("DECLARED", "ADOPTED"),
];
const WAITING = "UNDER_CONSIDERATION";

it.each<[string | null, object]>([
  ["ideas", split("PRIORITIES", "IDEAS")],
  ["priorities", split("TEXT", "PRIORITIES")],
  ["texts", split("TEXT", "TEXT")],
  ["regions", split()],
  ["cards", item({ priorityTable: { rows: [{ isArranged: false }] } })],
  ["joining", item({ priorityTable: { rows: [{ isArranged: true }] } })],
  ["table", item({ showsPriorityTable: true })],
  ["twins", showing("EUROPE", "AFRICA", "AMERICAS", "EUROPE")],
  ["reading", showing("AMERICAS", "AFRICA", "AMERICAS", "EUROPE")],
  ["reading", showing("EUROPE", "AMERICAS", "EUROPE")],
  ["merged", afterMerge(text(WAITING, onChange("CANCELLED")))],
  ["voting", afterMerge(text(WAITING, { mode: "RECORDED", state: "OPEN" }))],
  ["merged", afterMerge(text(WAITING))],
  ["choosing", afterMerge(text(WAITING, onChange("OPEN")))],
  ["settled", afterMerge(text(WAITING, onChange("DECLARED")))],
  ["endorsing", afterMerge(text(WAITING, onChange("DECLARED"), OPEN), text(WAITING, OPEN))],
  ["takenOut", afterMerge(text(WAITING, OPEN), text(WAITING, OBJECTED))],
  ["changing", afterMerge(text("ENDORSED", AGREED), text(WAITING, OBJECTED, onChange("OPEN")))],
  ["endorsingAgain", afterMerge(text("ENDORSED", AGREED), text(WAITING, OBJECTED, OPEN))],
  ["adopted", afterMerge(text("ENDORSED", AGREED), text("ENDORSED", OBJECTED, AGREED))],
  ["ended", { state: "CLOSED" }],
  [null, {}],
])("the caption of the demo is %s in its state", (caption, fields) => {
  const plenary: any = { state: "OPEN", splitItem: null, focus: null, agendaItems: [], ...fields };
  expect(captionOf(plenary, { isChair: false, hasStopped: false })).toBe(caption);
});

it.each<[string, object, boolean]>([
  ["chairingRegions", split("IDEAS"), false],
  ["chairing", item({}), false],
  ["stopped", split("IDEAS"), true],
  ["ended", { state: "CLOSED" }, true],
])("the caption for a visitor in the chair is %s", (caption, plenary, hasStopped) => {
  expect(captionOf(plenary as any, { isChair: true, hasStopped })).toBe(caption);
});

it("the caption quotes the priorities that were joined last, wherever their row stands", () => {
  const row = (id: string, isArranged: boolean) => ({
    id,
    isArranged,
    cells: [{ title: `${id}a` }, null, { title: `${id}b` }],
  });
  const plenary: any = item({ priorityTable: { rows: [row("1", true), row("2", true), row("3", false)] } });
  expect(lastJoined(plenary)).toEqual({ one: "2a", other: "2b" });
});
