import { describe, expect, it } from "@jest/globals";
import { regionStep } from "../../clients/web/src/features/region-step/region-step.js";
import { cardOf, paceOf } from "../../clients/web/src/features/wall/card.js";
import { excerptOf } from "../../clients/web/src/features/wall/excerpt.js";
import { similarTexts } from "../../clients/web/src/features/wall/similar-texts.js";
import { afterText, ballot, change, NOW, ranking, region, text } from "../support/live-region.js";

describe("a card of the wall", () => {
  const currentVersion = {
    shiftedReferences: [],
    languages: [],
    correctedParagraphs: [
      { paragraphId: "a", kind: "PREAMBULAR", text: "Noting" },
      { paragraphId: "b", kind: "OPERATIVE", text: null },
    ],
    original: [{ text: "Notant" }, { text: "Demande" }],
  };
  const withText = (state: string, facts: object = {}) =>
    region({ hasPlan: false, ranking: ranking(false), texts: [text("text", { state, currentVersion })], ...facts });
  const guided = (state: any) => cardOf(state, true, regionStep(state, NOW).step);

  it("quotes the first operative paragraph, in the original if it has no translation", () => {
    expect(guided(withText("PROPOSED"))).toMatchObject({ kind: "text", quote: { words: "Demande" } });
  });

  it("has the comments on the paragraph in focus, the newest first", () => {
    const facts = {
      focus: { paragraphId: "a", recommendation: { id: "text", currentVersion } },
      focusComments: { latestComments: [{ body: "first" }, { body: "second" }] },
      comments: { recommendations: [{ id: "text", comments: { nodes: [{ body: "elsewhere" }] } }] },
    };
    expect(guided(withText("PROPOSED", facts))).toMatchObject({
      quote: { words: "Noting" },
      comments: [{ body: "second" }, { body: "first" }],
    });
  });

  it("shows ideas that are newer than a text, unless its button acts on that text", () => {
    const withIdea = (id: string) => withText("PROPOSED", { ranking: null, ideas: [{ id }] });
    expect(["a", "z"].map((id) => cardOf(withIdea(id), false).kind)).toEqual(["text", "ideas"]);
    expect(guided(withIdea("z")).kind).toBe("text");
  });

  it.each([
    ["ideas", "that came after the return", "1", "3"],
    ["ranking", "of the last return until there is a new idea", "1", "0"],
    ["ranking", "that came after the return", "3", "4"],
  ])("shows the %s %s", (kind, _, rankingId, ideaId) => {
    const facts = { ranking: ranking(false, 3, rankingId), report: { id: "2" }, ideas: [{ id: ideaId }] };
    expect(guided(withText("FORWARDED", facts)).kind).toBe(kind);
  });

  it("does not show a text that an earlier return has taken when the item is split again", () => {
    expect([true, false].map((isSplit) => cardOf(withText("FORWARDED"), isSplit).kind)).toEqual(["ranking", "result"]);
  });

  it.each([
    ["change", { texts: [text("a"), text("b", { changes: [change("x")] })] }],
    ["texts", { texts: [text("a"), text("b")] }],
    ["votes", { ballots: [ballot("a", 1, 1), ballot("b", 1, 1)] }],
    ["results", { texts: [text("a", { state: "ADOPTED" }), text("second", { state: "NOT_ADOPTED" })] }],
    ["ranking", { texts: [text("earlier", { state: "NOT_ADOPTED" })] }],
  ])("shows all that its button acts on: %s", (kind, facts) => expect(guided(afterText(facts)).kind).toBe(kind));

  it.each([
    ["ideas priorities [text] vote", afterText()],
    ["[ideas] priorities", region({ textMinutes: null })],
    ["ideas priorities [text] vote", afterText({ step: null, textMinutes: null, texts: [text("a")] })],
  ])("has the steps %s", (expected, state) => {
    const names = paceOf(guided(state), state).map(({ stage, isCurrent }) => (isCurrent ? `[${stage}]` : stage));
    expect(names.join(" ")).toBe(expected);
  });

  it("shortens only the unchanged words around a change", () => {
    const long = "Calls on all bureaus of the region, and on their partners in the private sector, to meet once every ";
    const pieces: any = [
      { op: "EQUAL", text: long },
      { op: "INSERT", text: long },
      { op: "EQUAL", text: "." },
    ];
    expect(excerptOf(pieces).map((piece) => piece.text)).toEqual([
      "… the private sector, to meet once every ",
      long,
      ".",
    ]);
  });
});

describe("similar texts", () => {
  const within = (hours: number) => `Urges bureaus to answer requests to preserve data within ${hours} hours.`;
  const [fast, faster] = [text("Fast", { words: within(72) }), text("Faster", { words: within(48).toUpperCase() })];
  const other = text("Training", { words: "Urges bureaus to train two investigators every year." });

  it("are named, but not those that share only their first words", () => {
    expect([similarTexts([fast, other, faster]), similarTexts([fast, other])]).toEqual([["Fast", "Faster"], null]);
  });

  it("include one that is adopted, as long as the other is undecided", () => {
    const [adopted, rejected] = ["ADOPTED", "NOT_ADOPTED"].map((state) => ({ ...fast, state }));
    expect(similarTexts([adopted, faster])).toEqual(["Fast", "Faster"]);
    expect([similarTexts([rejected, faster]), similarTexts([adopted, adopted])]).toEqual([null, null]);
  });

  it("are found through a translation", () => {
    const french = text("Vite", { words: within(24) });
    french.currentVersion.original = [{ text: "Demande aux bureaux de répondre sous 24 heures." }];
    expect(similarTexts([fast, french])).toEqual(["Fast", "Vite"]);
  });
});
