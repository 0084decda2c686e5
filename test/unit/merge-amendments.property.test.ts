import { describe, expect, it } from "@jest/globals";
import {
  applyEdits,
  editsBetween,
  keepTypography,
} from "../../src/domain/recommendation/amendments/word-edits.rules.js";
import fc from "../support/fast-check.js";
import { adopt, adoptAll, type AmendedText, amendedText, proposeText } from "./amended-text.js";

/** Words that repeat, so that a comparison can align them in several ways. */
const word: fc.Arbitrary<string> = fc.constantFrom("the", "of", "States", "and", "six", "to", "تقرير");
const space = fc.constantFrom(" ", " ", " ", " ", ", ", "; ", "\u202F; ", ". ", "، ");
const sentence = fc
  .array(fc.tuple(word, space), { minLength: 3, maxLength: 14 })
  .map((pairs) => pairs.flat().join("").trim());
/** Replaces up to two words by up to two others. */
const change = fc.record({
  at: fc.nat(20),
  length: fc.integer({ min: 0, max: 2 }),
  words: fc.array(fc.oneof(word, fc.constantFrom("new", "three")), { maxLength: 2 }),
});
type Change = typeof change extends fc.Arbitrary<infer C> ? C : never;
const changes = fc.array(fc.array(change, { minLength: 1, maxLength: 2 }), { minLength: 2, maxLength: 4 });
const keys = fc.array(fc.nat(), { minLength: 4, maxLength: 4 });

describe("any amendments to one paragraph", () => {
  it("give the proposed text, to the letter, if one is adopted alone", async () => {
    const letters = fc.string({ unit: "grapheme", maxLength: 40 });
    await fc.assert(
      fc.property(fc.oneof(sentence, letters), fc.oneof(sentence, letters), (before, after) => {
        expect(applyEdits(before, editsBetween(before, after, 1))).toBe(after);
      }),
      { numRuns: 100 },
    );
  });

  it("keep the typography of the text, but not its words", async () => {
    const bare = (text: string): string => text.replace(/\s+/gu, "").replace(/’/gu, "'");
    await fc.assert(
      fc.property(sentence, sentence, (before, after) => {
        expect(bare(keepTypography(before, after))).toBe(bare(after));
        expect(keepTypography(before, before.replace(/\s/gu, " "))).toBe(before);
      }),
      { numRuns: 100 },
    );
  });

  it("give the same text in any order if they are compatible, and stay compatible until the last", async () => {
    await fc.assert(
      fc.property(sentence, changes, keys, (text, all, order) => {
        const start = amendedText(
          text,
          all.map((some) => changed(text, some)),
        );
        const ids = compatibleIds(start);
        const first = adoptAll(start, ids);
        expect(first.contradicted).toEqual([]);
        for (const other of [shuffled(ids, order), ids.toReversed()]) {
          const { end, contradicted } = adoptAll(start, other);
          expect(contradicted).toEqual([]);
          expect(end.paragraphs).toEqual(first.end.paragraphs);
        }
      }),
      { numRuns: 100 },
    );
  });

  it("change no word that no adopted one changes: a naive way to merge gives the same words", async () => {
    const words = Array.from({ length: 12 }, (_, index) => `w${index}`);
    const text = words.join(" ");
    await fc.assert(
      fc.property(changes, (all) => {
        const start = amendedText(
          text,
          all.map((some) => changed(text, some)),
        );
        const ids = compatibleIds(start);
        const wanted = start.pending.filter(({ id }) => ids.includes(id)).map((one) => one.text!);
        const merged = adoptAll(start, ids.toReversed()).end.paragraphs[0]!.text;
        expect(merged.split(" ")).toEqual(naivelyMerged(words, wanted));
      }),
      { numRuns: 100 },
    );
  });

  it("end if the same words are adopted", async () => {
    await fc.assert(
      fc.property(sentence, fc.array(change, { minLength: 1, maxLength: 3 }), (text, some) => {
        const wanted = changed(text, some);
        const start = amendedText(text, [wanted, wanted]);
        if (start.pending.length === 0) return;
        const { after, effects } = adopt(start, "a1");
        expect(effects.get("a2")!.effect).toBe("CONTAINED");
        expect(after.pending).toEqual([]);
        expect(after.paragraphs[0]!.text).toBe(keepTypography(text, wanted));
      }),
      { numRuns: 100 },
    );
  });

  it("give the same text whenever an amendment to one of them is adopted", async () => {
    // Each amendment has a word of its own: equal words at one place count once, whichever amendment adds them.
    const withWord = (own: string): fc.Arbitrary<Change[]> =>
      fc.array(
        change.map((one) => ({ ...one, words: one.words.map(() => own) })),
        { minLength: 1, maxLength: 2 },
      );
    await fc.assert(
      fc.property(withWord("one"), withWord("other"), withWord("sub"), (one, other, sub) => {
        const text = "Invites all States to reply in writing, and the Bureau to publish each answer.";
        const start = amendedText(text, [changed(text, one), changed(text, other)]);
        if (compatibleIds(start).length < 2) return;
        const whole = proposeText(start, "a1", changed(start.pending[0]!.text!, sub));
        const results = [
          ["a3", "a1", "a2"],
          ["a3", "a2", "a1"],
          ["a2", "a3", "a1"],
        ].map((order) => adoptAll(whole, order));
        if (results.every(({ adopted }) => adopted.length === 3))
          expect(new Set(results.map(({ end }) => end.paragraphs[0]!.text)).size).toBe(1);
      }),
      { numRuns: 100 },
    );
  });

  it("always consist of edits that give their text", async () => {
    await fc.assert(
      fc.property(sentence, changes, keys, (text, all, order) => {
        let now = amendedText(
          text,
          all.map((some) => changed(text, some)),
        );
        const ids = now.pending.map(({ id }) => id);
        for (const id of shuffled(ids, order)) {
          if (!now.pending.some((one) => one.id === id)) continue;
          now = adopt(now, id).after;
          for (const one of now.pending) expect(applyEdits(now.paragraphs[0]!.text, one.edits!)).toBe(one.text);
        }
      }),
      { numRuns: 100 },
    );
  });
});

it("adopts 300 amendments to a text of 40 paragraphs, and reads only the edits of the same paragraph for each", () => {
  const sentences = "Invites National Central Bureaus to reply within six months, and to report every year. ".repeat(4);
  const texts = Array.from({ length: 40 }, (_, index) => `${index + 1}. ${sentences}`);
  let now: AmendedText = {
    paragraphs: texts.map((text, index) => ({ id: `p${index}`, kind: "OPERATIVE" as never, text, place: [index] })),
    pending: [],
  };
  for (let number = 0; number < 300; number += 1) {
    const parts = texts[number % 40]!.split(" ");
    parts.splice((number * 7) % parts.length, number % 3, `word${number}`);
    now = proposeText(now, `p${number % 40}`, parts.join(" "));
  }
  for (let [next] = now.pending; next; [next] = now.pending) {
    const read = new Set<string | null>();
    const watched = now.pending.map((one) => ({
      ...one,
      get edits() {
        read.add(one.paragraphId);
        return one.edits;
      },
    }));
    adopt({ ...now, pending: watched }, next.id);
    read.delete(next.paragraphId);
    expect([...read]).toEqual([]);
    now = adopt(now, next.id).after;
  }
});

function changed(text: string, some: readonly Change[]): string {
  return some.reduce((now, { at, length, words }) => {
    const parts = now.split(" ");
    return parts.toSpliced(at % (parts.length + 1), length, ...words).join(" ");
  }, text);
}

/** Takes amendments as long as none contradicts one that was taken before. */
function compatibleIds(start: AmendedText): string[] {
  const contradicts = (one: string, other: string): boolean =>
    adopt(start, one).effects.get(other)?.effect === "CONTRADICTED";
  return start.pending.reduce<string[]>(
    (taken, { id }) => (taken.some((one) => contradicts(one, id) || contradicts(id, one)) ? taken : [...taken, id]),
    [],
  );
}

/** Merges texts made from `words`, which are all different: takes out what any leaves out, and puts in what any adds. */
function naivelyMerged(words: readonly string[], texts: readonly string[]): string[] {
  const wanted = texts.map((text) => text.split(" "));
  const gone = new Set(words.filter((one) => wanted.some((some) => !some.includes(one))));
  const added = [...words, ""].map(() => new Set<string>());
  for (const some of wanted) {
    let place = 0;
    const here = new Map<number, string[]>();
    for (const one of some) {
      const index = words.indexOf(one);
      if (index === -1) here.set(place, [...(here.get(place) ?? []), one]);
      else place = index + 1;
    }
    for (const [at, insertion] of here) added[at]!.add(insertion.join(" "));
  }
  return added.flatMap((insertions, index) => {
    const own = index === 0 || gone.has(words[index - 1]!) ? [] : [words[index - 1]!];
    return [...own, ...[...insertions].flatMap((one) => one.split(" "))];
  });
}

function shuffled(ids: readonly string[], order: readonly number[]): string[] {
  const key = new Map(ids.map((id, index) => [id, order[index]!]));
  return ids.toSorted((one, other) => key.get(one)! - key.get(other)!);
}
