import type { Locale, MergeRecommendationsInput } from "../../api/generated/types.js";
import { inOrder, isIn, type MergedParagraph, mergedParagraphs, type Source } from "./merge.js";
import { similarPairs } from "./similarity.js";

/** What the user has decided, as lists of `paragraphId`. It stays when another text is added. */
export interface Choices {
  readonly order: readonly string[];
  /** The paragraphs that stay beside their counterpart, although they could be its alternative. */
  readonly keptBeside: readonly string[];
}

export const NO_CHOICES: Choices = { order: [], keptBeside: [] };

/** What becomes of each paragraph of the texts. None is left out. */
export interface MergePlan {
  readonly sources: readonly Source[];
  readonly locale: Locale;
  readonly all: readonly MergedParagraph[];
  /** The new text: all paragraphs but the alternatives. */
  readonly kept: readonly MergedParagraph[];
  readonly matches: ReadonlyMap<MergedParagraph, Match>;
}

/** How a paragraph stands to a similar one of an earlier text. */
export interface Match {
  readonly counterpart: MergedParagraph;
  /** An ALTERNATIVE becomes an amendment. Otherwise both stay: because the user has CHOSEN so, or because they MUST. */
  readonly use: "ALTERNATIVE" | "CHOSEN" | "MUST";
}

/** The chair can have so many open amendments to one text. */
const MAX_ALTERNATIVES = 100;

/** The first text gives the wording. A similar paragraph of a later one is an alternative, unless either has sub-paragraphs. */
export function planMerge(sources: readonly Source[], locale: Locale, choices: Choices = NO_CHOICES): MergePlan {
  const all = mergedParagraphs(sources, locale);
  const wholes = wholesOf(all);
  const matches = new Map<MergedParagraph, Match>();
  const earlier = new Set<Whole>();
  for (const source of sources) {
    const own = wholes.filter((whole) => isIn(source, whole[0]) && !earlier.has(whole) && !matches.has(whole[0]));
    const others = [...earlier].filter((whole) => !isIn(source, whole[0]));
    for (const [[counterpart, ...theirs], [paragraph, ...ours]] of pairUp(others, own)) {
      const mustStay = theirs.length + ours.length > 0 || matches.size >= MAX_ALTERNATIVES;
      const isChosen = choices.keptBeside.some((id) => paragraph.sources.has(id));
      matches.set(paragraph, { counterpart, use: mustStay ? "MUST" : isChosen ? "CHOSEN" : "ALTERNATIVE" });
    }
    for (const whole of own) if (!matches.has(whole[0])) earlier.add(whole);
  }
  const kept = all.filter((paragraph) => matches.get(paragraph)?.use !== "ALTERNATIVE");
  return { sources, locale, all, kept: inOrder(kept, choices.order), matches };
}

/** Makes an alternative a paragraph of its own, or the other way round. */
export function toggleAlternative(choices: Choices, { id, sources }: MergedParagraph): Choices {
  const others = choices.keptBeside.filter((keptId) => !sources.has(keptId));
  return { ...choices, keptBeside: others.length < choices.keptBeside.length ? others : [...others, id] };
}

export type PlannedInput = Omit<MergeRecommendationsInput, "agendaItemId" | "title" | "idempotencyKey">;

/** Identical paragraphs are all sent, so that the new one has the origins and the translations of each. */
export function inputOf({ sources, locale, kept, matches }: MergePlan): PlannedInput {
  return {
    recommendationIds: sources.map(({ id }) => id),
    expectedVersions: sources.map(({ currentVersion }) => currentVersion.number),
    locale,
    paragraphIds: kept.flatMap((paragraph) => [...paragraph.sources.keys()]),
    alternatives: [...matches]
      .filter(([, { use }]) => use === "ALTERNATIVE")
      .flatMap(([paragraph, { counterpart }]) =>
        [...paragraph.sources.keys()].map((paragraphId) => ({ paragraphId, insteadOfId: counterpart.id })),
      ),
  };
}

/** A paragraph with its sub-paragraphs. */
type Whole = [MergedParagraph, ...MergedParagraph[]];

/** Headings and annexes are never matched. */
function wholesOf(all: readonly MergedParagraph[]): Whole[] {
  const wholes: Whole[] = [];
  for (const paragraph of all)
    if (paragraph.key.includes("/")) wholes.at(-1)!.push(paragraph);
    else wholes.push([paragraph]);
  return wholes.filter(([{ level }]) => level !== "HEADING" && level !== "ANNEX");
}

/** Gives each paragraph at most one partner of its kind and level, the most similar first. */
function pairUp(lefts: readonly Whole[], rights: readonly Whole[]): [Whole, Whole][] {
  const wordsOf = (whole: Whole): string => whole.map(({ text }) => text).join(" ");
  const taken = new Set<Whole>();
  return similarPairs(lefts.map(wordsOf), rights.map(wordsOf)).flatMap(({ left, right }): [Whole, Whole][] => {
    const [one, other] = [lefts[left]!, rights[right]!];
    if (taken.has(one) || taken.has(other) || one[0].kind !== other[0].kind || one[0].level !== other[0].level)
      return [];
    taken.add(one).add(other);
    return [[one, other]];
  });
}
