import { expect, it } from "@jest/globals";
import { applyChanges } from "../../src/domain/recommendation/amendments/adoption/apply-amendment.rules.js";
import { outcomesOfAdoption } from "../../src/domain/recommendation/amendments/adoption/outcomes.rules.js";
import { proposedChanges } from "../../src/domain/recommendation/amendments/proposing/proposed-changes.js";
import { withTitle } from "../../src/domain/recommendation/amendments/title.rules.js";
import { undoAdoption } from "../../src/domain/recommendation/amendments/adoption/undo-adoption.rules.js";
import { comparePlaces } from "../../src/domain/recommendation/place.rules.js";
import { parentIndexes, structureProblem } from "../../src/domain/recommendation/structure.rules.js";
import { Refusal } from "../../src/platform/kernel/refusal.js";
import fc from "../support/fast-check.js";

const LEVELS = { p: "PARAGRAPH", a: "SUBPARAGRAPH", i: "SUB_SUBPARAGRAPH", H: "HEADING", X: "ANNEX" };
const clause = (name) => `${name}x ${name}y ${name}z;`;
const BODY = "p0 a1 a2 i3 H4 p5 p6 a7 X8 p9".split(" ").map((id, index) => ({
  id,
  kind: "OPERATIVE",
  level: LEVELS[id[0]],
  text: ["k", "l", "m", "n"].map((letter) => clause(id + letter)).join(" "),
  place: [index + 1],
}));
const TEXT = withTitle(BODY, "title", "tky tly tmy tny");

const action = fc.record({
  type: fc.constantFrom("word", "word", "word", "split", "split", "add", "addSub", "delete", "move", "title"),
  at: fc.nat(9),
  other: fc.nat(9),
});

function requestOf({ type, at, other }, mark) {
  const { id, text, level } = BODY[at];
  const empty = { paragraphId: null, afterParagraphId: null, paragraphKind: null, text: null, levels: null };
  const replace = { ...empty, kind: "REPLACE", paragraphId: id };
  const add = { ...empty, kind: "ADD", afterParagraphId: id, paragraphKind: "OPERATIVE" };
  const name = id + "klmn"[other % 4];
  if (type === "word") return { ...replace, text: text.replace(`${name}y`, mark) };
  if (type === "split") return { ...replace, text: text.replace(` ${name}x`, `\n\n${name}x`), levels: [level] };
  if (type === "add") return { ...add, text: `${mark};\n\n${mark}s;`, levels: ["PARAGRAPH", "SUBPARAGRAPH"] };
  if (type === "addSub") return { ...add, text: `${mark};`, levels: ["SUBPARAGRAPH"] };
  if (type === "delete") return { ...empty, kind: "DELETE", paragraphId: id };
  if (type === "move") return { ...empty, kind: "MOVE", paragraphId: id, afterParagraphId: BODY[other].id };
  return { ...replace, paragraphId: "title", text: TEXT.at(-1).text.replace(other % 2 ? "tky" : "tny", mark) };
}

/** Proposes those of the amendments that the server would accept. */
function propose(amendments) {
  const pending = [];
  for (const [index, actions] of amendments.entries())
    try {
      const requested = actions.map((one, at) => requestOf(one, `new${index}n${at}`));
      const identity = { id: `A${index + 1}`, number: index + 1 };
      pending.push(...proposedChanges({ paragraphs: TEXT, pending }, identity, requested).map(({ change }) => change));
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
    }
  return pending;
}

/** Adopts amendments in this order. `isClean` says that none of them contradicted or ended another. */
function adoptAll(proposed, numbers) {
  let [paragraphs, pending, isClean] = [TEXT, proposed, true];
  for (const number of numbers) {
    const adopted = pending.filter((one) => one.number === number && !one.lost);
    if (adopted.length === 0) continue;
    const outcomes = outcomesOfAdoption(paragraphs, pending, adopted);
    isClean &&= [...outcomes.values()].every(({ effect }) => effect === "REBASED");
    const kept = pending.filter((one) => one.number !== number && !outcomes.has(one.number));
    pending = [...kept, ...[...outcomes.values()].flatMap(({ changes }) => changes ?? [])];
    paragraphs = applyChanges(paragraphs, adopted);
  }
  return { paragraphs, isClean };
}

const amendmentsOf = (one) => fc.array(fc.array(one, { minLength: 1, maxLength: 3 }), { minLength: 2, maxLength: 4 });
const numbersOf = (pending) => [...new Set(pending.map(({ number }) => number))];
const OPTIONS = { numRuns: 200 };

it("words, splits and titles that do not contradict each other give the same text in any order, with all new words", async () => {
  let compared = 0;
  const wording = action.filter(({ type }) => ["word", "split", "title"].includes(type));
  const property = fc.property(amendmentsOf(wording.map((one) => ({ ...one, at: one.at % 3 }))), (amendments) => {
    const pending = propose(amendments);
    const [one, other] = [numbersOf(pending), numbersOf(pending).reverse()].map((order) => adoptAll(pending, order));
    if (!one.isClean || !other.isClean) return;
    compared += 1;
    const [first, second] = [one, other].map(({ paragraphs }) =>
      paragraphs.map(({ level, text }) => `${level} ${text}`),
    );
    expect(first).toEqual(second);
    for (const mark of pending.flatMap(({ text }) => text.match(/new\w+/g) ?? [])) expect(first.join()).toContain(mark);
  });
  await fc.assert(property, OPTIONS);
  expect(compared).toBeGreaterThan(60);
});

it.each([
  [[5, 6], "p0 a1 a2 i3 p5 p6 a7 H4 X8 p9 title"],
  [[6, 5], "p0 a1 a2 i3 p6 a7 p5 H4 X8 p9 title"],
])("paragraphs %j that move behind one with sub-paragraphs arrive in the order of the changes", (moved, expected) => {
  const changes = propose([moved.map((at) => ({ type: "move", at, other: 0 }))]);
  expect(applyChanges(TEXT, changes).map(({ id }) => id)).toEqual(expected.split(" "));
});

it("a paragraph that is split and moved keeps the order of its parts, whatever else goes to the same place", () => {
  const indexes = [...BODY.keys()];
  let compared = 0;
  for (const [at, other] of indexes.flatMap((one) => indexes.map((two) => [one, two]))) {
    const move = { type: "move", at, other };
    const beside = [
      { type: "add", at: other, other },
      { type: "move", at: at === 5 ? 6 : 5, other },
    ];
    for (const actions of [[move], ...beside.map((one) => [one, move]), ...beside.map((one) => [move, one])]) {
      const pending = propose([[{ type: "split", at, other: 2 }], actions]);
      const [splitFirst, movedFirst] = [adoptAll(pending, [1, 2]), adoptAll(pending, [2, 1])];
      if (numbersOf(pending).length < 2 || !splitFirst.isClean || !movedFirst.isClean) continue;
      const [one, two] = [splitFirst, movedFirst].map(({ paragraphs }) => paragraphs.map(({ text }) => text));
      expect({ actions, texts: one }).toEqual({ actions, texts: two });
      compared += 1;
    }
  }
  expect(compared).toBeGreaterThan(150);
});

it("any adoptions leave a text with valid levels, distinct ids and rising places", async () => {
  const property = fc.property(amendmentsOf(action), fc.boolean(), (amendments, isReversed) => {
    const pending = propose(amendments);
    const { paragraphs } = adoptAll(pending, isReversed ? numbersOf(pending).reverse() : numbersOf(pending));
    expect(paragraphs.at(-1).isTitle).toBe(true);
    expect(structureProblem(paragraphs)).toBeNull();
    expect(new Set(paragraphs.map(({ id }) => id)).size).toBe(paragraphs.length);
    expect(paragraphs.slice(1).filter(({ place }, at) => comparePlaces(paragraphs[at].place, place) >= 0)).toEqual([]);
  });
  await fc.assert(property, OPTIONS);
});

it("additions and deletions never give a sub-paragraph to another paragraph", async () => {
  const parentsIn = (text) => new Map(parentIndexes(text).map((at, index) => [text[index].id, text[at]?.id]));
  const blocks = action.filter(({ type }) => ["add", "addSub", "delete"].includes(type));
  const property = fc.property(amendmentsOf(blocks), fc.boolean(), (amendments, isReversed) => {
    const pending = propose(amendments);
    const numbers = numbersOf(pending);
    const alone = new Map(numbers.flatMap((number) => [...parentsIn(adoptAll(pending, [number]).paragraphs)]));
    const together = parentsIn(adoptAll(pending, isReversed ? numbers.reverse() : numbers).paragraphs);
    const meant = new Map([...alone, ...parentsIn(TEXT)]);
    expect([...together].filter(([id, parent]) => meant.has(id) && meant.get(id) !== parent)).toEqual([]);
  });
  await fc.assert(property, OPTIONS);
});

it("undoing the last adoption gives the text before it", async () => {
  const property = fc.property(amendmentsOf(action), (amendments) => {
    const pending = propose(amendments);
    const numbers = numbersOf(pending);
    const [before, after] = [numbers.slice(0, -1), numbers].map((order) => adoptAll(pending, order).paragraphs);
    expect(undoAdoption({ before, after, now: after })).toMatchObject({ paragraphs: before, obstacle: null });
  });
  await fc.assert(property, OPTIONS);
});
