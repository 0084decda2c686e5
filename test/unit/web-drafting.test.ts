import { describe, expect, it } from "@jest/globals";
import { draftingOf, type Text } from "../../clients/web/src/features/drafting/drafting-state.js";
import { draftingStep } from "../../clients/web/src/features/drafting/drafting-step.js";
import { headingOf } from "../../clients/web/src/features/drafting/labels.js";
import { leadInOf, outlineOf } from "../../clients/web/src/features/drafting/outline.js";
import { setLanguage } from "../../clients/web/src/messages/messages.js";

const ids = (...all: string[]) => all.map((id) => ({ id }));
const line = (id: string, more: object = {}) => ({
  key: id,
  kind: "CURRENT",
  anchorId: id,
  pieces: [{ text: "Urges", options: [] }],
  alternatives: [],
  proposedBy: [],
  deletedBy: [],
  movedBy: [],
  untranslated: [],
  ...more,
});
/** Each argument is a bracket, with the amendments of its options. */
const brackets = (...all: string[][]) => ({
  pieces: all.map((one) => ({ text: "old", options: one.map((id) => ({ text: id, amendments: ids(id) })) })),
});
const open = (id: string, more: object = {}) => ({
  id,
  proposedBy: { id: "Zambia" },
  supporterIds: ["Zambia", "Kenya"],
  opponentIds: [],
  canBeAgreed: true,
  sameAs: null,
  parent: null,
  subAmendments: [],
  ...more,
});
const opposed = (id: string) => open(id, { opponentIds: ["Mali"], canBeAgreed: false });

interface Situation {
  readonly lines?: readonly object[];
  readonly title?: object;
  readonly amendments?: readonly object[];
  readonly waiting?: readonly object[];
  readonly agreed?: readonly string[];
  readonly focus?: string | null;
  /** The regions from whose texts it was merged. */
  readonly mergedFrom?: readonly string[];
}

function draftingIn({ lines = ["1", "2", "3"].map((id) => line(id)), title, amendments = [], ...more }: Situation) {
  const text = {
    agreedParagraphIds: more.agreed ?? [],
    waitingProposals: more.waiting ?? [],
    votingOrder: amendments.map((amendment) => ({ amendment })),
    negotiatingText: { title: line("title", { kind: "TITLE", anchorId: "1", ...title }), paragraphs: lines },
    id: "text",
    isFromMerge: more.mergedFrom !== undefined,
    originRegions: ids(...(more.mergedFrom ?? [])),
    agendaItem: { roundTable: { focus: null } },
  };
  return { ...draftingOf(text as unknown as Text), focusId: more.focus === undefined ? "1" : more.focus };
}

function stepOf(drafting: ReturnType<typeof draftingIn>): string {
  const step = draftingStep(outlineOf(drafting));
  if ("change" in step) return `${step.kind} ${step.change.amendment.id}`;
  return "passage" in step ? `${step.kind} ${step.passage.id}` : step.kind;
}

describe("the next step in a merged text", () => {
  const ofChair = (mergeDifference: object | null) =>
    open("a", { proposedBy: { id: "Chair", isChair: true }, mergeDifference });
  const [mergedFrom, lines] = [["Africa"], [line("1"), line("2"), line("3", brackets(["a"]))]];
  it.each<[string, Situation, string]>([
    ["figures differ", { amendments: [ofChair({ hasOtherFigures: true })] }, "choose a"],
    ["words differ", { amendments: [ofChair({ hasOtherFigures: false })] }, "keep a"],
    ["the chair has proposed a change since", { amendments: [ofChair(null)] }, "vote a"],
    ["a delegation has", { amendments: [open("a")] }, "agree a"],
    ["the difference is elsewhere", { amendments: [ofChair({})], focus: "1" }, "takeUp 3"],
    ["all is settled", { lines: [line("1"), line("2")], focus: "1" }, "leave"],
    ["no region has agreed its paragraphs", { lines: [line("1")], focus: "1", mergedFrom: [] }, "mark 1"],
  ])("if %s", (_, situation, step) => {
    expect(stepOf(draftingIn({ mergedFrom, lines, focus: "3", ...situation }))).toBe(step);
  });
});

describe("the next step while the room goes through a text", () => {
  it.each<[string, Situation, string]>([
    ["no paragraph is in focus", { focus: null, agreed: ["1"] }, "takeUp 2"],
    ["the paragraph has no change", {}, "mark 1"],
    ["the paragraph is agreed", { focus: "2", agreed: ["2"] }, "takeUp 3"],
    ["only an earlier paragraph is open", { focus: "3", agreed: ["1", "3"] }, "takeUp 2"],
    ["all paragraphs are agreed", { agreed: ["1", "2", "3"] }, "voteOnText"],
    [
      "another paragraph has a change",
      { lines: [line("1"), line("2", brackets(["a"]))], amendments: [open("a")] },
      "mark 1",
    ],
    [
      "an unopposed change comes after an opposed one",
      { lines: [line("1", brackets(["a", "b"]))], amendments: [opposed("a"), open("b")] },
      "agree b",
    ],
    [
      "all changes are opposed",
      { lines: [line("1", brackets(["a"], ["b"]))], amendments: [opposed("b"), opposed("a")] },
      "vote b",
    ],
    [
      "the rules allow no consensus",
      { lines: [line("1", brackets(["a"]))], amendments: [open("a", { canBeAgreed: false })] },
      "vote a",
    ],
    [
      "two unopposed options share a bracket",
      { lines: [line("1", brackets(["a", "b"]))], amendments: [open("a"), open("b")] },
      "vote a",
    ],
    [
      "a third change has a bracket of its own",
      { lines: [line("1", brackets(["a", "b"], ["c"]))], amendments: [open("a"), open("b"), open("c")] },
      "agree c",
    ],
    [
      "two delegations propose the same",
      { lines: [line("1", brackets(["a", "b"]))], amendments: [open("b", { sameAs: { id: "a" } }), open("a")] },
      "agree a",
    ],
    [
      "nobody opposes a change of words or the deletion of their paragraph",
      { lines: [line("1", { ...brackets(["a"]), deletedBy: ids("b") })], amendments: [open("b"), open("a")] },
      "vote b",
    ],
    [
      "an amendment is amended",
      {
        lines: [line("1", brackets(["a", "b"]))],
        amendments: [open("b", { parent: { id: "a" } }), open("a", { canBeAgreed: false })],
      },
      "agree b",
    ],
    [
      "a paragraph is proposed after an agreed one",
      {
        lines: [line("1"), line("2"), line("new", { kind: "ADDED", anchorId: "2", proposedBy: ids("a") })],
        amendments: [open("a")],
        agreed: ["1", "2"],
      },
      "takeUp 2",
    ],
    ["the title has a change", { title: brackets(["a"]), amendments: [open("a")], agreed: ["1"] }, "agree a"],
    ["an amendment has no bracket", { amendments: [opposed("a")], agreed: ["1", "2", "3"], focus: "3" }, "takeUp 1"],
  ])("if %s", (_what, situation, expected) => {
    expect(stepOf(draftingIn(situation))).toBe(expected);
  });

  it.each([
    [[], "vote a"],
    [["Zambia"], "vote a"],
    [["Kenya"], "agree a"],
  ])("needs more support than the proposer's: %j", (supporterIds, expected) => {
    expect(stepOf(draftingIn({ lines: [line("1", brackets(["a"]))], amendments: [open("a", { supporterIds })] }))).toBe(
      expected,
    );
  });

  it.each([
    [{ paragraphId: "1" }, "translate"],
    [{ afterParagraphId: "1" }, "translate"],
    [{ paragraphId: "text" }, "translate"],
    [{ paragraphId: "2" }, "agree a"],
  ])("lets a proposal that waits for its translation come first: %j", (proposal, expected) => {
    const lines = [line("1", brackets(["a"])), line("2")];
    expect(stepOf(draftingIn({ lines, amendments: [open("a")], waiting: [proposal] }))).toBe(expected);
  });

  it("follows the positions", () => {
    const stepWith = (opponentIds: string[]) =>
      stepOf(draftingIn({ lines: [line("1", brackets(["a"]))], amendments: [{ ...open("a"), opponentIds }] }));
    expect([stepWith(["Niger"]), stepWith([])]).toEqual(["vote a", "agree a"]);
  });
});

it("shows a sub-paragraph with the paragraphs whose sentence it continues", () => {
  const levels = ["PARAGRAPH", "PARAGRAPH", "SUBPARAGRAPH", "SUBPARAGRAPH", "SUB_SUBPARAGRAPH"];
  const outline = outlineOf(draftingIn({ lines: levels.map((level, index) => line(`${index}`, { level })) }));
  const leadIns = outline.passages.map((passage) => leadInOf(outline, passage).map(({ key }) => key));
  expect(leadIns).toEqual([[], [], ["1"], ["1"], ["1", "3"]]);
});

it("heads a change in several places with what it deletes, adds and replaces", async () => {
  Object.defineProperty(globalThis, "document", { value: { documentElement: {} }, configurable: true });
  await setLanguage("en");
  const pieces = Object.entries({ Urges: "Invites", not: "", "": "all", ten: "five" }).map(([text, after]) => ({
    text,
    options: [{ text: after, amendments: ids("a") }],
  }));
  const { focus } = outlineOf(draftingIn({ lines: [line("1", { pieces })], amendments: [open("a")] }));
  expect(headingOf(focus!.changes[0]!)).toEqual({
    words: "Delete “not” · Add “all” · Invites … five",
    note: "instead of “Urges … ten”",
  });
});
