import { describe, expect, it } from "@jest/globals";
import { AmendmentKind } from "../../src/domain/recommendation/amendments/amendment.enums.js";
import { applyChange, placeAfter } from "../../src/domain/recommendation/amendments/adoption/apply-amendment.rules.js";
import type { AmendmentChange } from "../../src/domain/recommendation/amendments/change.rules.js";
import {
  consequences,
  consequencesOfRevision,
} from "../../src/domain/recommendation/amendments/adoption/consequences.rules.js";
import { votingOrder } from "../../src/domain/recommendation/amendments/voting-order.rules.js";
import { editsBetween } from "../../src/domain/recommendation/amendments/word-edits.rules.js";
import { compareVersions } from "../../src/domain/recommendation/versions/version-diff.rules.js";
import { paragraphNumbers } from "../../src/domain/recommendation/numbering.rules.js";
import { ParagraphKind, ParagraphLevel } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";
import { matchParagraphs, type Paragraph, splitText } from "../../src/domain/recommendation/paragraphs.rules.js";
import { diffWords, wordsOf } from "../../src/domain/recommendation/word-diff.rules.js";

const { PREAMBULAR, OPERATIVE } = ParagraphKind;
const paragraph = (id: string, place: number, text = `Text of ${id}.`, kind = OPERATIVE): Paragraph => ({
  id,
  kind,
  level: ParagraphLevel.PARAGRAPH,
  text,
  place: [place],
});
/** Recalling (preambular), then a, b, c (operative 1 to 3). */
const TEXT = [paragraph("r", 1, "Recalling,", PREAMBULAR), paragraph("a", 2), paragraph("b", 3), paragraph("c", 4)];

function change(
  number: number,
  kind: AmendmentKind,
  more: Partial<AmendmentChange> & { after?: string | null } = {},
): AmendmentChange {
  const { after, ...rest } = more;
  const base = { id: `A.${number}`, number, kind, paragraphId: null, place: null, text: null, parentId: null };
  const { edits = null, alternatives = [] } = more;
  const paragraphKind = kind === AmendmentKind.ADD ? OPERATIVE : null;
  const amendment = { ...base, paragraphKind, ...rest, edits, alternatives };
  return after === undefined ? amendment : { ...amendment, place: placeAfter(TEXT, OPERATIVE, after, amendment) };
}
const add = (number: number, after: string | null, text: string) => change(number, AmendmentKind.ADD, { after, text });
const remove = (number: number, paragraphId: string) => change(number, AmendmentKind.DELETE, { paragraphId });
const replace = (number: number, paragraphId: string, text: string) =>
  change(number, AmendmentKind.REPLACE, { paragraphId, text, edits: editsBetween(textOf(paragraphId), text, number) });
const move = (number: number, paragraphId: string, after: string | null) =>
  change(number, AmendmentKind.MOVE, { paragraphId, after });
const sub = (number: number, parent: AmendmentChange, text: string) =>
  change(number, AmendmentKind.REPLACE, {
    parentId: parent.id,
    text,
    edits: editsBetween(parent.text!, text, parent.number + number / 1_000),
  });
const textOf = (id: string): string => TEXT.find((one) => one.id === id)!.text;
const ids = (paragraphs: readonly Paragraph[]) => paragraphs.map(({ id }) => id).join(" ");

describe("an amendment", () => {
  it.each<[string, AmendmentChange[], string]>([
    ["adds a paragraph after another", [add(1, "a", "x")], "r a A.1 b c"],
    ["adds the first operative paragraph after the preamble", [add(1, null, "x")], "r A.1 a b c"],
    ["adds the last paragraph", [add(1, "c", "x")], "r a b c A.1"],
    [
      "adds two paragraphs at the same place in the order of their numbers",
      [add(2, "a", "y"), add(1, "a", "x")],
      "r a A.1 A.2 b c",
    ],
    ["adds a paragraph after a deleted one", [remove(1, "a"), add(2, "a", "x")], "r A.2 b c"],
    ["deletes a paragraph", [remove(1, "b")], "r a c"],
    ["moves a paragraph down", [move(1, "a", "b")], "r b a c"],
    ["moves a paragraph to the beginning", [move(1, "c", null)], "r c a b"],
    ["moves a paragraph without the one that was added after it", [add(1, "a", "x"), move(2, "a", "c")], "r A.1 b c a"],
    [
      "moves two paragraphs to the same place in the order of their numbers",
      [move(2, "a", "c"), move(1, "b", "c")],
      "r c b a",
    ],
  ])("%s", (_, changes, expected) => {
    for (const order of [changes, changes.toReversed()])
      expect(ids(order.reduce<readonly Paragraph[]>(applyChange, TEXT))).toBe(expected);
  });
});

describe("adopting one amendment", () => {
  it.each<[string, AmendmentChange, AmendmentChange, effect: string]>([
    ["a deletion ends a replacement of the paragraph", remove(1, "a"), replace(2, "a", "x"), "LAPSES"],
    ["a deletion ends an equal deletion", remove(1, "a"), remove(2, "a"), "CONTAINED"],
    ["a deletion ends a move of the paragraph", remove(1, "a"), move(2, "a", "c"), "LAPSES"],
    ["a deletion keeps the place of an addition after the paragraph", remove(1, "a"), add(2, "a", "x"), "REBASED"],
    ["a replacement contradicts one with other words", replace(1, "a", "x"), replace(2, "a", "y"), "CONTRADICTED"],
    ["a replacement ends one with the same words", replace(1, "a", "x"), replace(2, "a", "x"), "CONTAINED"],
    [
      "a replacement keeps one of another phrase",
      replace(1, "a", "Words of a."),
      replace(2, "a", "Text of A."),
      "REBASED",
    ],
    ["a replacement keeps a deletion", replace(1, "a", "x"), remove(2, "a"), "REBASED"],
    ["a replacement keeps a move", replace(1, "a", "x"), move(2, "a", "c"), "REBASED"],
    ["a replacement does not affect other paragraphs", replace(1, "a", "x"), replace(2, "b", "y"), "none"],
    ["a move contradicts a move to another place", move(1, "a", "b"), move(2, "a", "c"), "CONTRADICTED"],
    ["a move ends a move to the same place", move(1, "a", "b"), move(2, "a", "b"), "CONTAINED"],
    ["a move keeps a replacement", move(1, "a", "b"), replace(2, "a", "x"), "REBASED"],
    ["an addition ends an equal addition", add(1, "a", "x"), add(2, "c", "x"), "CONTAINED"],
    ["an addition moves a later addition at the same place", add(1, "a", "x"), add(2, "a", "y"), "REBASED"],
    ["an addition does not affect an earlier one at the same place", add(2, "a", "x"), add(1, "a", "y"), "none"],
    ["an adopted amendment ends amendments to it", add(1, "a", "x"), sub(2, add(1, "a", "x"), "y"), "LAPSES"],
    ["an amendment to an amendment changes that one", sub(2, add(1, "a", "x"), "y"), add(1, "a", "x"), "REBASED"],
    [
      "an amendment to an amendment ends it if the old text remains",
      sub(2, replace(1, "a", "x"), textOf("a")),
      replace(1, "a", "x"),
      "LAPSES",
    ],
  ])("%s", (_, adopted, other, effect) => {
    const found = consequences(TEXT, [adopted, other], adopted).get(other.id);
    expect(found?.effect ?? "none").toBe(effect);
    if (found) expect(found.reason).toMatch(/^[A-Z].*\.$/);
  });

  it.each([
    ["y", "z", "CONTRADICTED"],
    ["y", "y", "CONTAINED"],
  ])("an amendment to an amendment affects others to the same one: %s, %s", (one, other, effect) => {
    const parent = add(1, "a", "x");
    const [adopted, pending] = [sub(2, parent, one), sub(3, parent, other)];
    expect(consequences(TEXT, [parent, adopted, pending], adopted).get(pending.id)!.effect).toBe(effect);
  });

  it("ends amendments to an amendment together with it", () => {
    const replacement = replace(2, "a", "x");
    const effects = consequences(TEXT, [sub(3, replacement, "y"), replacement, remove(1, "a")], remove(1, "a"));
    expect([...effects.values()].map(({ effect }) => effect)).toEqual(["LAPSES", "LAPSES"]);
  });

  it("ends a deletion that would remove the last paragraph", () => {
    const two = TEXT.slice(0, 2);
    expect(consequences(two, [remove(2, "r")], remove(1, "a")).get("A.2")).toMatchObject({
      effect: "LAPSES",
      reason: "It would leave no text.",
    });
  });
});

describe("the voting order", () => {
  it("starts with the amendment that is furthest from the text, and gives reasons", () => {
    const addition = add(3, "a", "one two three four five six");
    const changes = [
      move(1, "a", "c"),
      replace(2, "b", "Text of what?"),
      sub(5, addition, "one two four five"),
      addition,
      remove(4, "b"),
    ];
    expect(votingOrder(TEXT, changes)).toEqual([
      { number: 5, rank: 1, distance: 2 / 10, reason: "Changes 2 of the 6 words of A.3, so it is voted on first." },
      { number: 3, rank: 2, distance: 6 / 10, reason: "Adds a paragraph of 6 words: furthest from the text." },
      { number: 4, rank: 3, distance: 3 / 10, reason: "Removes operative paragraph 2 (3 words)." },
      { number: 2, rank: 4, distance: 1 / 10, reason: "Changes 1 of the 3 words of operative paragraph 2." },
      { number: 1, rank: 5, distance: 0, reason: "Moves operative paragraph 1 without changing its text." },
    ]);
  });

  it("puts a deletion before any replacement of the paragraph", () => {
    const long = replace(1, "a", Array(50).fill("word").join(" "));
    expect(votingOrder(TEXT, [long, remove(2, "a")]).map(({ number }) => number)).toEqual([2, 1]);
  });

  it("puts the lower number first if two amendments are equally far", () => {
    expect(votingOrder(TEXT, [remove(2, "a"), remove(1, "b")]).map(({ number }) => number)).toEqual([1, 2]);
  });
});

describe("moving an amendment to a revised text", () => {
  const revised = [TEXT[0]!, paragraph("n", 1, "New."), paragraph("b", 2, "Text of b, revised."), paragraph("c", 3)];
  it.each<[string, AmendmentChange, string | null]>([
    ["keeps a replacement of a revised paragraph", replace(1, "b", "x"), "r n b c"],
    ["drops a replacement whose paragraph was deleted", replace(1, "a", "x"), null],
    ["drops a replacement that the revision already contains", replace(1, "b", "Text of b, revised."), null],
    ["drops an addition that the revision already contains", add(1, "b", "New."), null],
    ["moves an addition after a deleted paragraph to the one before it", add(1, "a", "x"), "r A.1 n b c"],
    ["keeps an addition after its paragraph", add(1, "b", "x"), "r n b A.1 c"],
    ["keeps the target of a move", move(1, "b", "c"), "r n c b"],
  ])("%s", (_, amendment, expected) => {
    const consequence = consequencesOfRevision(TEXT, revised, [amendment]).get(amendment.id);
    const adapted = consequence ? consequence.change : amendment;
    expect(adapted && ids(applyChange(revised, adapted))).toBe(expected);
  });
});

describe("paragraphs", () => {
  it.each([
    ["one", ["one"]],
    ["one\n\ntwo", ["one", "two"]],
    ["one\n \t\n\n two \n\n", ["one", "two"]],
    ["one\ntwo", ["one\ntwo"]],
    ["\n\n", []],
  ])("are separated by blank lines: %j", (text, parts) => expect(splitText(text)).toEqual(parts));

  it("have numbers only if they are operative", () => {
    expect(paragraphNumbers(TEXT)).toEqual([null, "1", "2", "3"]);
  });

  it("keep their ids in a revision if the text is equal or similar and the kind is the same", () => {
    const wordings = [
      { kind: OPERATIVE, text: "Text of c." },
      { kind: OPERATIVE, text: "Text of a, amended." },
      { kind: OPERATIVE, text: "Recalling," },
      { kind: OPERATIVE, text: "Nothing alike here at all" },
    ];
    expect(ids(matchParagraphs(TEXT, wordings, () => "new"))).toBe("c a new new");
  });

  it("are compared as moved, changed, added and removed, with as few moves as possible", () => {
    const after = [TEXT[3]!, TEXT[1]!, paragraph("b", 4, "Text of b, changed."), paragraph("d", 5)];
    expect(
      compareVersions(TEXT, after).map((one) => [one.paragraph.id, one.change, one.formerNumber, one.number]),
    ).toEqual([
      ["r", "REMOVED", null, null],
      ["c", "MOVED", "3", "1"],
      ["a", "UNCHANGED", "1", "2"],
      ["b", "CHANGED", "2", "3"],
      ["d", "ADDED", null, "4"],
    ]);
  });
});

describe("the comparison of words", () => {
  const shown = (before: string, after: string): string[] =>
    diffWords(before, after).map(({ op, text }) => `${op === "EQUAL" ? "=" : op === "INSERT" ? "+" : "-"}${text}`);
  it.each([
    ["the big dog", "the small dog", ["=the ", "-big", "+small", "= dog"]],
    ["the big dog ran", "the small cat ran", ["=the ", "-big dog", "+small cat", "= ran"]],
    ["L’accès est garanti.", "L’accès n’est pas garanti.", ["=L’accès ", "-est", "+n’est pas", "= garanti."]],
    ["منح الضباط حق", "منح جميع الضباط حق", ["=منح ", "+جميع ", "=الضباط حق"]],
    ["same", "same", ["=same"]],
    ["", "new", ["+new"]],
  ])("works in any language: %s", (before, after, pieces) => expect(shown(before, after)).toEqual(pieces));

  it("recognises words in each language", () => {
    expect(wordsOf("Recommends (again) 2 things.")).toEqual(["Recommends", "again", "2", "things"]);
    expect(wordsOf("منح حق الوصول")).toHaveLength(3);
  });

  it("shows texts as a whole if more than 200 words would change", () => {
    const words = (letter: string, count: number) =>
      Array.from({ length: count }, (_, n) => `${letter}${n} same`).join(" ");
    expect(shown(words("a", 100), words("b", 100))).toHaveLength(300);
    expect(shown(words("a", 101), words("b", 101))).toHaveLength(2);
  });

  it("does not compare the words of very long paragraphs", () => {
    const words = (count: number, last: string) => Array.from({ length: count }, (_, n) => `w${n}`).join(" ") + last;
    expect(shown(words(900, " a"), words(900, " b"))).toHaveLength(3);
    expect(shown(words(1_100, " a"), words(1_100, " b"))).toHaveLength(2);
  });

  it("limits the cost for a whole text: after many changes, the next paragraphs are shown as a whole", () => {
    // Each paragraph has 150 edits, which cost 22,500 of 100,000.
    const text = (letter: string) =>
      Array.from({ length: 20 }, (_, n) =>
        paragraph(`p${n}`, n, Array.from({ length: 75 }, (_, at) => `${letter}${at} same`).join(" ")),
      );
    const pieces = compareVersions(text("a"), text("b")).map((difference) => difference.pieces.length);
    expect(pieces).toEqual([225, 225, 225, 225, ...Array.from({ length: 16 }, () => 2)]);
  });
});
