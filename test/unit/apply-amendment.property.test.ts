import { describe, expect, it } from "@jest/globals";
import { AmendmentKind } from "../../src/domain/recommendation/amendments/amendment.enums.js";
import {
  applyChange,
  lapseReasonIn,
  placeAfter,
  proposedEdits,
} from "../../src/domain/recommendation/amendments/adoption/apply-amendment.rules.js";
import type { AmendmentChange } from "../../src/domain/recommendation/amendments/change.rules.js";
import {
  consequences,
  consequencesOfRevision,
} from "../../src/domain/recommendation/amendments/adoption/consequences.rules.js";
import { visibleText } from "../../src/platform/kernel/text.js";
import { votingOrder } from "../../src/domain/recommendation/amendments/voting-order.rules.js";
import { ParagraphKind } from "../../src/domain/recommendation/paragraphs/paragraph.enums.js";
import { matchParagraphs, type Paragraph, sortParagraphs } from "../../src/domain/recommendation/paragraphs.rules.js";
import { comparePlaces, placeBetween } from "../../src/domain/recommendation/place.rules.js";
import { diffWords } from "../../src/domain/recommendation/word-diff.rules.js";
import fc from "../support/fast-check.js";
import { adopt, adoptAll, type AmendedText } from "./amended-text.js";

const word = fc.constantFrom("officers", "databases", "access", "border", "invites", "urges", "the", "وصول", "été");
const text = fc.array(word, { minLength: 1, maxLength: 5 }).map((words) => words.join(" "));
const kind = fc.constantFrom(ParagraphKind.PREAMBULAR, ParagraphKind.OPERATIVE);
const base = fc
  .array(fc.record({ kind, text }), { minLength: 1, maxLength: 6 })
  .map((wordings) => sortParagraphs(wordings.map((one, index) => ({ ...one, id: `p${index}`, place: [index + 1] }))));

/** Random input for an amendment. `at` and `after` select among the existing paragraphs. */
const proposal = fc.record({
  kind: fc.constantFrom(...Object.values(AmendmentKind)),
  at: fc.nat(20),
  after: fc.nat(20),
  text,
  isSub: fc.boolean(),
  paragraphKind: kind,
});
type Proposal = typeof proposal extends fc.Arbitrary<infer P> ? P : never;

/** Proposes amendments like the service, which rejects those without an effect. */
function propose(table: AmendedText, proposals: readonly Proposal[], from: number): AmendedText {
  return proposals.reduce<AmendedText>((now, one, index) => {
    const change = toChange(now, one, from + index);
    return change ? { ...now, pending: [...now.pending, change] } : now;
  }, table);
}

function toChange({ paragraphs, pending }: AmendedText, one: Proposal, number: number): AmendmentChange | null {
  const nothing = {
    paragraphId: null,
    place: null,
    paragraphKind: null,
    parentId: null,
    edits: null,
    alternatives: [],
  };
  const common = { id: `a${number}`, number, ...nothing };
  const editsOf = (before: string, parent: AmendmentChange | null) =>
    proposedEdits(before, one.text, { number, parent }, pending);
  const parents = pending.filter((change) => change.parentId === null && change.text !== null);
  if (one.isSub && parents.length > 0) {
    const parent = parents[one.at % parents.length]!;
    if (parent.text === one.text) return null;
    const edits = editsOf(parent.text!, parent);
    return { ...common, kind: AmendmentKind.REPLACE, text: one.text, parentId: parent.id, edits };
  }
  const own = paragraphs[one.at % paragraphs.length]!;
  const paragraphId = one.kind === AmendmentKind.ADD ? null : own.id;
  const paragraphKind = one.kind === AmendmentKind.ADD ? one.paragraphKind : own.kind;
  const anchors = [
    null,
    ...paragraphs.filter((p) => p.kind === paragraphKind && p.id !== paragraphId).map((p) => p.id),
  ];
  const isPlaced = one.kind === AmendmentKind.ADD || one.kind === AmendmentKind.MOVE;
  const change = {
    ...common,
    kind: one.kind,
    paragraphId,
    paragraphKind: one.kind === AmendmentKind.ADD ? one.paragraphKind : null,
    text: one.kind === AmendmentKind.ADD || one.kind === AmendmentKind.REPLACE ? one.text : null,
    edits: one.kind === AmendmentKind.REPLACE ? editsOf(own.text, null) : null,
    place: isPlaced
      ? placeAfter(paragraphs, paragraphKind, anchors[one.after % anchors.length]!, { number, paragraphId })
      : null,
  };
  return lapseReasonIn(paragraphs, change, paragraphs) === null ? change : null;
}

const shown = (paragraphs: readonly Paragraph[]): string[] =>
  paragraphs.map((one) => `${one.id} ${one.kind} ${one.text}`);

describe("adopting amendments to random texts", () => {
  const scene = fc.record({
    base,
    first: fc.array(proposal, { maxLength: 5 }),
    early: fc.array(fc.nat(9), { maxLength: 2 }),
    second: fc.array(proposal, { minLength: 1, maxLength: 5 }),
    one: fc.array(fc.nat(99), { minLength: 10, maxLength: 10 }),
    other: fc.array(fc.nat(99), { minLength: 10, maxLength: 10 }),
  });
  type Scene = typeof scene extends fc.Arbitrary<infer S> ? S : never;

  /** Adopts some amendments before others are proposed, so that some are placed between added paragraphs. */
  function prepare({ base: paragraphs, first, early, second }: Scene): AmendedText {
    let table = propose({ paragraphs, pending: [] }, first, 1);
    for (const pick of early) {
      const ids = table.pending.map(({ id }) => id);
      if (ids.length > 0) table = adopt(table, ids[pick % ids.length]!).after;
    }
    return propose(table, second, first.length + 1);
  }
  const shuffled = (ids: readonly string[], keys: readonly number[]): string[] =>
    ids
      .map((id, index) => [keys[index % keys.length]! * 31 + index, id] as const)
      .sort((a, b) => a[0] - b[0])
      .map(([, id]) => id);

  const orderOf = ({ pending }: AmendedText, keys: readonly number[]): string[] =>
    shuffled(
      pending.map(({ id }) => id),
      keys,
    );

  it("gives the same text in any order", async () => {
    await fc.assert(
      fc.property(scene, (given) => {
        const start = prepare(given);
        const one = adoptAll(start, orderOf(start, given.one));
        const other = adoptAll(start, shuffled(one.adopted, given.other));
        if (other.adopted.length < one.adopted.length) return;
        expect(shown(other.end.paragraphs)).toEqual(shown(one.end.paragraphs));
      }),
      { numRuns: 400 },
    );
  });

  it("gives the same paragraphs at the same places as applying all changes in the order of their numbers", async () => {
    await fc.assert(
      fc.property(scene, (given) => {
        const start = prepare(given);
        const { end, adopted } = adoptAll(start, orderOf(start, given.one));
        const changes = start.pending.filter(({ id, parentId }) => parentId === null && adopted.includes(id));
        // Deletions come last, because they also remove paragraphs that were moved.
        const sorted = changes.toSorted(
          (a, b) => Number(a.kind === "DELETE") - Number(b.kind === "DELETE") || a.number - b.number,
        );
        const placesOf = (paragraphs: readonly Paragraph[]) => paragraphs.map((one) => `${one.id} ${one.kind}`);
        expect(placesOf(end.paragraphs)).toEqual(
          placesOf(sorted.reduce<readonly Paragraph[]>(applyChange, start.paragraphs)),
        );
      }),
      { numRuns: 400 },
    );
  });

  it("ends an amendment only if its paragraph is deleted, or if the same was adopted", async () => {
    await fc.assert(
      fc.property(scene, (given) => {
        const { paragraphs, pending } = prepare(given);
        const tops = pending.filter((change) => change.parentId === null);
        for (const one of tops) {
          const effects = consequences(paragraphs, pending, one);
          for (const other of tops.filter(({ id }) => effects.get(id)?.effect === "LAPSES"))
            expect([one.kind, other.id]).toEqual([AmendmentKind.DELETE, other.id]);
        }
      }),
      { numRuns: 400 },
    );
  });

  it("leaves no pending amendment without an effect", async () => {
    await fc.assert(
      fc.property(scene, (given) => {
        const start = prepare(given);
        const order = orderOf(start, given.one);
        for (const last of order.keys()) {
          const { paragraphs, pending } = adoptAll(start, order.slice(0, last + 1)).end;
          const rewording = pending.filter((one) => one.parentId === null && one.kind === AmendmentKind.REPLACE);
          for (const one of rewording) expect(lapseReasonIn(paragraphs, one, start.paragraphs)).toBeNull();
        }
      }),
      { numRuns: 200 },
    );
  });

  it("always leaves at least one paragraph, and each place has one paragraph", async () => {
    await fc.assert(
      fc.property(scene, (given) => {
        const start = prepare(given);
        const { paragraphs } = adoptAll(start, orderOf(start, given.one)).end;
        expect(paragraphs.length).toBeGreaterThan(0);
        expect(new Set(paragraphs.map((one) => one.id)).size).toBe(paragraphs.length);
        expect(new Set(paragraphs.map((one) => `${one.kind} ${one.place.join(".")}`)).size).toBe(paragraphs.length);
        const isOrdered = paragraphs.every((one, index) => {
          const last = paragraphs[index - 1];
          return !last || last.kind !== one.kind || comparePlaces(last.place, one.place) < 0;
        });
        expect(isOrdered).toBe(true);
      }),
    );
  });

  it("follows a voting order with each amendment once, deletions first, and sub-amendments before their amendments", async () => {
    await fc.assert(
      fc.property(scene, (given) => {
        const { paragraphs, pending } = prepare(given);
        const order = votingOrder(paragraphs, pending).map(({ number, rank }) => {
          return { id: pending.find((one) => one.number === number)!.id, rank };
        });
        expect(order.map(({ rank }) => rank)).toEqual(pending.map((_, index) => index + 1));
        expect(order.map(({ id }) => id).sort()).toEqual(pending.map(({ id }) => id).sort());
        const rankOf = new Map(order.map(({ id, rank }) => [id, rank]));
        for (const one of pending)
          for (const other of pending) {
            if (one.parentId === other.id) expect(rankOf.get(one.id)!).toBeLessThan(rankOf.get(other.id)!);
            const isSame = one.paragraphId !== null && one.paragraphId === other.paragraphId;
            if (isSame && one.kind === "DELETE" && other.kind === "REPLACE")
              expect(rankOf.get(one.id)!).toBeLessThan(rankOf.get(other.id)!);
          }
      }),
    );
  });
});

describe("moving amendments to a revised text", () => {
  it("keeps amendments whose paragraph still exists, if they still have an effect", async () => {
    await fc.assert(
      fc.property(
        base,
        fc.array(proposal, { maxLength: 6 }),
        fc.array(fc.record({ kind, text }), { minLength: 1 }),
        (before, proposals, wordings) => {
          const { pending } = propose({ paragraphs: before, pending: [] }, proposals, 1);
          let next = 0;
          const sorted = wordings.toSorted((a, b) => (a.kind === b.kind ? 0 : a.kind === "PREAMBULAR" ? -1 : 1));
          const after = matchParagraphs(before, sorted, () => `n${(next += 1)}`);
          expect(new Set(after.map(({ id }) => id)).size).toBe(after.length);
          expect(sortParagraphs(after)).toEqual(after);
          const effects = consequencesOfRevision(before, after, pending);
          for (const one of pending) {
            const change = effects.has(one.id) ? effects.get(one.id)!.change : one;
            if (!change || change.parentId !== null) continue;
            expect(lapseReasonIn(after, change, before)).toBeNull();
            const places = applyChange(after, change).map((p) => `${p.kind} ${p.place.join(".")}`);
            expect(new Set(places).size).toBe(places.length);
          }
        },
      ),
    );
  });

  it("has no effect if the text did not change", async () => {
    await fc.assert(
      fc.property(base, fc.array(proposal, { maxLength: 6 }), (before, proposals) => {
        const { pending } = propose({ paragraphs: before, pending: [] }, proposals, 1);
        const effects = consequencesOfRevision(before, before, pending);
        for (const one of pending) {
          const change = effects.get(one.id)?.change ?? one;
          expect(shown(applyChange(before, change))).toEqual(shown(applyChange(before, one)));
        }
      }),
    );
  });
});

describe("places and word comparisons", () => {
  it("creates a place between two others, different for each number", async () => {
    const path = fc.array(fc.integer({ min: -3, max: 3 }), { minLength: 1, maxLength: 4 });
    await fc.assert(
      fc.property(
        fc.option(path),
        fc.option(path),
        fc.integer({ min: 10, max: 200 }),
        fc.integer({ min: 201, max: 400 }),
        (a, b, one, other) => {
          const [left, right] = a && b && comparePlaces(a, b) > 0 ? [b, a] : [a, b];
          if (left && right && comparePlaces(left, right) === 0) return;
          for (const number of [one, other]) {
            const place = placeBetween(left, right, number);
            if (left) expect(comparePlaces(left, place)).toBeLessThan(0);
            if (right) expect(comparePlaces(place, right)).toBeLessThan(0);
          }
          expect(comparePlaces(placeBetween(left, right, one), placeBetween(left, right, other))).toBeLessThan(0);
        },
      ),
      { numRuns: 400 },
    );
  });

  it("compares texts without losing a character", async () => {
    const letters = fc.string({ unit: "grapheme", maxLength: 40 });
    await fc.assert(
      fc.property(fc.oneof(text, letters), fc.oneof(text, letters), (before, after) => {
        const without = (op: string): string =>
          diffWords(before, after)
            .filter((piece) => piece.op !== op)
            .map((piece) => piece.text)
            .join("");
        expect(visibleText(without("INSERT"))).toBe(visibleText(before));
        expect(without("DELETE")).toBe(after);
      }),
    );
  });
});
