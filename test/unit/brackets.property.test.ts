import { expect, it } from "@jest/globals";
import { applyChanges } from "../../src/domain/recommendation/amendments/adoption/apply-amendment.rules.js";
import { outcomesOfAdoption } from "../../src/domain/recommendation/amendments/adoption/outcomes.rules.js";
import {
  proposedChanges,
  proposedSubChange,
} from "../../src/domain/recommendation/amendments/proposing/proposed-changes.js";
import { withTitle } from "../../src/domain/recommendation/amendments/title.rules.js";
import { editsBetween } from "../../src/domain/recommendation/amendments/word-edits.rules.js";
import { negotiatingText } from "../../src/domain/recommendation/brackets/negotiating-text.rules.js";
import { Refusal } from "../../src/platform/kernel/refusal.js";
import fc from "../support/fast-check.js";

const LEVELS = { r: "PARAGRAPH", p: "PARAGRAPH", a: "SUBPARAGRAPH", i: "SUB_SUBPARAGRAPH", H: "HEADING", X: "ANNEX" };
const BODY = "r0 r1 p2 a3 a4 i5 H6 p7 p8 X9 p10".split(" ").map((id, index) => ({
  id,
  kind: id[0] === "r" ? "PREAMBULAR" : "OPERATIVE",
  level: LEVELS[id[0]],
  text: `${id}k ${id}l the ${id}m, the ${id}n ${id}o ${id}q;`,
  place: [index + 1],
}));
const TEXT = withTitle(BODY, "title", "tk tl tm tn");
const NOTHING = { paragraphId: null, afterParagraphId: null, paragraphKind: null, text: null, levels: null };

const action = fc.record({
  type: fc.constantFrom("words", "words", "words", "split", "add", "add", "addSub", "delete", "move", "move", "title"),
  at: fc.oneof(fc.nat(BODY.length - 1), fc.constant(2)),
  other: fc.nat(BODY.length - 1),
  length: fc.constantFrom(0, 1, 1, 2, 7),
  words: fc.constantFrom("", "new", "the new", "other words"),
});
const scenario = fc.record({
  amendments: fc.array(fc.array(action, { minLength: 1, maxLength: 3 }), { minLength: 3, maxLength: 8 }),
  subs: fc.array(action, { maxLength: 3 }),
  adoptsFirst: fc.boolean(),
});

function reworded(text, { type, other, length, words }) {
  const parts = text.split(" ");
  const at = other % parts.length;
  if (type === "split") return `${parts.slice(0, at + 1).join(" ")};\n\n${words} ${parts.slice(at + 1).join(" ")}`;
  return parts.toSpliced(at, length, words).join(" ").replace(/ +/g, " ").trim() || "nothing";
}

function requestOf(one) {
  const { id, kind, text } = BODY[one.at];
  const add = { ...NOTHING, kind: "ADD", afterParagraphId: one.other === 0 ? null : id, paragraphKind: kind };
  const afterParagraphId = one.other === one.at ? null : BODY[one.other].id;
  if (one.type === "add")
    return { ...add, text: "Adds one more;\n\nand a part;", levels: ["PARAGRAPH", "SUBPARAGRAPH"] };
  if (one.type === "addSub") return { ...add, text: `a further ${one.words} part;`, levels: ["SUBPARAGRAPH"] };
  if (one.type === "delete") return { ...NOTHING, kind: "DELETE", paragraphId: id };
  if (one.type === "move") return { ...NOTHING, kind: "MOVE", paragraphId: id, afterParagraphId };
  const [paragraphId, before] = one.type === "title" ? ["title", TEXT.at(-1).text] : [id, text];
  return { ...NOTHING, kind: "REPLACE", paragraphId, text: reworded(before, one) };
}

/** Proposes what the server would accept. An adoption then leaves rebased and contradicted amendments. */
function stateOf({ amendments, subs, adoptsFirst }) {
  const state = { paragraphs: TEXT, pending: [] };
  const propose = (changesFor) => {
    const number = (state.pending.at(-1)?.number ?? 0) + 1;
    try {
      state.pending.push(...changesFor({ id: `A${number}`, number }).map(({ change }) => change));
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
  };
  for (const actions of amendments) propose((identity) => proposedChanges(state, identity, actions.map(requestOf)));
  const parents = state.pending.filter(({ text, paragraphId }) => text !== null && paragraphId !== "title");
  for (const one of parents.length > 0 ? subs : []) {
    const parent = parents[one.at % parents.length];
    const requested = { ...NOTHING, kind: "REPLACE", text: reworded(parent.text, one) };
    propose((identity) => [proposedSubChange(state, identity, requested, parent)]);
  }
  return adoptsFirst && state.pending.length > 0 ? adopt(state, 1) : state;
}

function adopt({ paragraphs, pending }, number) {
  const adopted = pending.filter((one) => one.number === number);
  const outcomes = outcomesOfAdoption(paragraphs, pending, adopted);
  const others = pending.filter((one) => one.number !== number && !outcomes.has(one.number));
  const all = [...others, ...[...outcomes.values()].flatMap(({ changes }) => changes ?? [])].filter(
    ({ lost }) => !lost,
  );
  return {
    paragraphs: adopted[0].parentId === null ? applyChanges(paragraphs, adopted) : paragraphs,
    pending: all.filter(({ parentId }) => parentId === null || all.some(({ id }) => id === parentId)),
  };
}

/** Another language, in which words have other lengths. */
const translate = (text) => text.replace(/\p{L}[\p{L}\d]*/gu, (word) => (word === "the" ? "ال" : `ب${word}ة`));

function translationOf({ paragraphs, pending }) {
  const texts = new Map(paragraphs.map(({ id, text }) => [id, translate(text)]));
  const changes = pending.map((change) => {
    if (change.text === null) return change;
    const parent = pending.find(({ id }) => id === change.parentId);
    const [before, text] = [parent ? translate(parent.text) : texts.get(change.paragraphId), translate(change.text)];
    return { ...change, text, edits: before === undefined ? null : editsBetween(before, text, change.number) };
  });
  return { locale: "AR", texts, changes };
}

/** Reads a negotiating text as one who takes the options of `number`. `parent` is the amendment that it amends. */
function choose({ title, paragraphs }, number, parent, amendedId) {
  const isIn = (numbers) => numbers.includes(number) || numbers.includes(parent);
  const stays = (row) => (row.kind === "CURRENT" ? !isIn(row.movedBy) : isIn(row.proposedBy)) && !isIn(row.deletedBy);
  return [...paragraphs.filter(stays), title].map((row) => {
    const chosen = parent && row.kind !== "ADDED" && row.paragraphId !== amendedId ? parent : number;
    const pick = (options) => options.find(({ numbers }) => numbers.includes(chosen))?.text;
    return pick(row.alternatives) ?? row.pieces.map(({ text, options }) => pick(options) ?? text).join("");
  });
}

/** An adoption drops the spaces at the edges of a split paragraph, which no reader sees. */
const paragraphsIn = (texts) => texts.flatMap((text) => text.trim().split(/\s*\n\n\s*/)).filter((text) => text !== "");

it.each(["the original", "a translation"])(
  "choosing an amendment's options in %s gives the text of its adoption",
  async (language) => {
    const seen = new Set();
    const inLanguage = language === "the original" ? (text) => text : translate;
    const property = fc.property(scenario, (drawn) => {
      const state = stateOf(drawn);
      const translation = language === "the original" ? null : translationOf(state);
      const shown = negotiatingText(state.paragraphs, { locale: "EN", changes: state.pending }, translation);
      const rows = [...shown.paragraphs, shown.title];
      expect(new Set(rows.map(({ key }) => key)).size).toBe(rows.length);
      expect(choose(shown, 0)).toEqual(state.paragraphs.map(({ text }) => inLanguage(text)));
      for (const { number, parentId, kind, edits } of state.pending) {
        const parent = state.pending.find(({ id }) => id === parentId);
        const first = adopt(state, number);
        const isParentOpen = first.pending.some((one) => one.number === parent?.number);
        const { paragraphs } = isParentOpen ? adopt(first, parent.number) : first;
        if (parent && !isParentOpen) continue;
        const chosen = choose(shown, number, parent?.number, parent?.paragraphId ?? parent?.id);
        expect(paragraphsIn(chosen)).toEqual(paragraphs.map(({ text }) => inLanguage(text).trim()));
        seen.add(parent ? `to ${parent.kind}` : edits?.some(({ contested }) => contested) ? "contradicted" : kind);
      }
    });
    await fc.assert(property, { numRuns: 150 });
    expect([...seen].sort()).toEqual(["ADD", "DELETE", "MOVE", "REPLACE", "contradicted", "to ADD", "to REPLACE"]);
  },
);
