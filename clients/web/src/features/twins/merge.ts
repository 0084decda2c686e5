import type { Locale, ParagraphKind, ParagraphLevel, TextsToMergeQuery } from "../../api/generated/types.js";

export type Source = Extract<TextsToMergeQuery["nodes"][number], { __typename: "Recommendation" }>;

/** The most paragraphs of a text, as in the API. */
export const MAX_PARAGRAPHS = 1_000;

/** A paragraph of the texts to merge. Identical paragraphs of several texts are one. */
export interface MergedParagraph {
  /** The `paragraphId` of the first of them. */
  readonly id: string;
  /** Its entry in `mergeKeys`, which starts with the key of its parent. */
  readonly key: string;
  readonly kind: ParagraphKind;
  readonly level: ParagraphLevel;
  readonly text: string;
  /** The id of the text of each of them, by its `paragraphId`. */
  readonly sources: ReadonlyMap<string, string>;
}

/** Returns the languages in which all texts are original or checked, so that the new text can have them. */
export function commonLanguages(sources: readonly Source[]): Locale[] {
  const reliable = ({ currentVersion }: Source): Locale[] =>
    currentVersion.languages
      .filter(({ conformity }) => conformity === "ORIGINAL" || conformity === "CONFORMED")
      .map((one) => one.locale);
  const [first, ...others] = sources;
  if (!first) return [];
  const { originalLocale } = first.currentVersion;
  return reliable(first)
    .filter((one) => others.every((other) => reliable(other).includes(one)))
    .toSorted((a, b) => Number(b === originalLocale) - Number(a === originalLocale));
}

/** Returns the paragraphs of all texts in one language, in the order of a new text. The server says which are identical. */
export function mergedParagraphs(sources: readonly Source[], locale: Locale): MergedParagraph[] {
  const found = new Map<string, MergedParagraph>();
  for (const { id: sourceId, currentVersion } of sources) {
    const keys = currentVersion.languages.find((one) => one.locale === locale)?.mergeKeys ?? [];
    for (const [index, { paragraphId, kind, level, texts }] of currentVersion.paragraphs.entries()) {
      const key = keys[index] ?? paragraphId;
      const known = found.get(key);
      const text = known?.text ?? texts.find((one) => one.locale === locale)?.text ?? "";
      const paragraphs = new Map([...(known?.sources ?? []), [paragraphId, sourceId]]);
      found.set(key, { id: known?.id ?? paragraphId, key, kind, level, text, sources: paragraphs });
    }
  }
  return arrange([...found.values()]);
}

/** Returns the paragraphs of one text, in its own order. */
export function paragraphsOf(source: Source, all: readonly MergedParagraph[]): MergedParagraph[] {
  const byId = new Map(all.flatMap((one) => [...one.sources.keys()].map((id) => [id, one] as const)));
  return [...new Set(source.currentVersion.paragraphs.flatMap(({ paragraphId }) => byId.get(paragraphId) ?? []))];
}

export const isIn = (source: Source, { sources }: MergedParagraph): boolean =>
  [...sources.values()].includes(source.id);

/** Returns paragraphs in the order of a list of `paragraphId`. Those that it lacks follow the others of their kind. */
export function inOrder(paragraphs: readonly MergedParagraph[], order: readonly string[]): MergedParagraph[] {
  const places = new Map(order.map((id, index) => [id, index]));
  const placeOf = ({ sources }: MergedParagraph): number =>
    Math.min(...[...sources.keys()].map((id) => places.get(id) ?? order.length));
  return arrange(paragraphs.toSorted((a, b) => placeOf(a) - placeOf(b)));
}

/** Returns for each paragraph the list of those with which it can change places, including itself. */
export function siblingsOf(chosen: readonly MergedParagraph[]): (paragraph: MergedParagraph) => MergedParagraph[] {
  const groups = groupSiblings(chosen);
  return (paragraph) => groups.get(groupOf(paragraph))!;
}

/** Lets two siblings change places, each with its parts. */
export const swap = (chosen: readonly MergedParagraph[], a: MergedParagraph, b: MergedParagraph): MergedParagraph[] =>
  arrange(chosen.map((one) => (one === a ? b : one === b ? a : one)));

/** Puts the preamble first, annexes last, and parts after their parent. */
function arrange(paragraphs: readonly MergedParagraph[]): MergedParagraph[] {
  const groups = groupSiblings(paragraphs);
  const expand = (group: string): MergedParagraph[] =>
    (groups.get(group) ?? []).flatMap((one) => [one, ...expand(one.key)]);
  return ["PREAMBULAR", "OPERATIVE", "ANNEX"].flatMap(expand);
}

function groupSiblings(paragraphs: readonly MergedParagraph[]): Map<string, MergedParagraph[]> {
  const groups = new Map<string, MergedParagraph[]>();
  for (const one of paragraphs) if (!groups.get(groupOf(one))?.push(one)) groups.set(groupOf(one), [one]);
  return groups;
}

/** The key of its parent or, without one, the part of the text in which it stands. */
function groupOf({ key, kind, level }: MergedParagraph): string {
  if (key.includes("/")) return key.slice(0, key.lastIndexOf("/"));
  return level === "ANNEX" ? level : kind;
}
