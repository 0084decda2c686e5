import { expect, it } from "@jest/globals";
import { withTitle } from "../../src/domain/recommendation/amendments/title.rules.js";
import { negotiatingText } from "../../src/domain/recommendation/brackets/negotiating-text.rules.js";
import { amendedText, proposeText } from "./amended-text.js";

const TEXT = "Urges bureaus to connect their border posts within six months.";
const withChanges = (...changes: string[]) =>
  amendedText(
    TEXT,
    changes.map((change) => TEXT.replace(...(change.split(" > ") as [string, string]))),
  );

function rowsOf({ paragraphs, pending }, translation = null) {
  return negotiatingText(withTitle(paragraphs, "title", "Posts"), { locale: "EN", changes: pending }, translation)
    .paragraphs;
}

const option = ({ text, numbers }) => `[${text} ${numbers.join()}]`;
const bracketed = ({ pieces }) =>
  pieces.map(({ text, options }) => (options.length > 0 ? `[${text}]${options.map(option).join("")}` : text)).join("");

it("joins changes that touch to one bracket, and equal wordings to one option", () => {
  const [row] = rowsOf(withChanges("six > three", "months > weeks", "Urges > Invites", "Urges > Invites"));
  expect(bracketed(row)).toBe(
    "[Urges][Invites 3,4] bureaus to connect their border posts within [six months][three months 1][six weeks 2].",
  );
});

it("keeps a space that all wordings have outside of the bracket", () => {
  const [row] = rowsOf(withChanges("Urges > Invites", "bureaus > all bureaus"));
  expect(bracketed(row)).toMatch(/^\[Urges\]\[Invites 1\]\[Urges all 2\] bureaus/);
});

it("shows a rewritten paragraph as an alternative, so that other brackets stay small", () => {
  const [row] = rowsOf(amendedText(TEXT, ["Takes note of the report.", TEXT.replace("six", "three")]));
  expect(bracketed(row)).toBe("Urges bureaus to connect their border posts within [six][three 2] months.");
  expect(row.alternatives).toEqual([{ text: "Takes note of the report.", numbers: [1] }]);
});

it("shows an amendment to an amendment beside that one, even if it restores the present words", () => {
  const amended = proposeText(withChanges("six > three"), "a1", TEXT.replace("six", "four"));
  const [row] = rowsOf(proposeText(amended, "a1", TEXT));
  expect(bracketed(row)).toContain("[six][three 1][four 2]");
  expect(row.alternatives).toEqual([{ text: TEXT, numbers: [3] }]);
});

it("shows equal additions once, and a new sub-paragraph before a new paragraph", () => {
  const add = (number: number, level: string) => {
    const place = { place: [1, number], paragraphKind: "OPERATIVE", paragraphId: null, parentId: null };
    return { ...place, id: `a${number}`, number, kind: "ADD", text: "More.", levels: [level] };
  };
  const pending = [add(1, "PARAGRAPH"), add(2, "SUBPARAGRAPH"), add(3, "PARAGRAPH")];
  expect(rowsOf({ ...withChanges(), pending }).map(({ proposedBy }) => proposedBy)).toEqual([[], [2], [1, 3]]);
});

it("shows an addition as dropped if an amendment to it repeats a paragraph of the text", () => {
  const place = { place: [1, 1], paragraphKind: "OPERATIVE", paragraphId: null, parentId: null };
  const pending = [{ ...place, id: "a1", number: 1, kind: "ADD", text: TEXT.replace("six", "three") }];
  const [, added] = rowsOf(proposeText({ ...withChanges(), pending }, "a1", TEXT));
  expect(added).toMatchObject({ proposedBy: [1], deletedBy: [2], pieces: [{ options: [] }] });
});

it("does not use the translation of an amendment that was made for another wording", () => {
  const { pending: changes } = amendedText("Dans six mois au plus.", ["Dans trois mois au plus."]);
  const translation = { locale: "FR", texts: new Map([["p", "Sous six mois au plus."]]), changes };
  const [row] = rowsOf(withChanges("six > three"), translation);
  expect(row).toMatchObject({ pieces: [{ text: "Sous six mois au plus.", options: [] }], untranslated: [1] });
});
