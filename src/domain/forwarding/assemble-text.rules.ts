import { ParagraphKind, ParagraphLevel } from "../recommendation/paragraphs/paragraph.enums.js";
import type { MeantTarget } from "../recommendation/references/references.rules.js";
import { parentIndexes } from "../recommendation/structure.rules.js";
import { mergeKeys, parentKey } from "./merge-keys.rules.js";

/** A language of a source text. */
export interface SourceLanguage {
  readonly locale: string;
  /** True for the original and for conformed translations. */
  readonly isReliable: boolean;
  readonly filedById: string | null;
}

export interface SourceParagraph {
  readonly id: string;
  readonly kind: ParagraphKind;
  readonly level: ParagraphLevel;
  readonly texts: ReadonlyMap<string, string>;
}

/** A version of a recommendation from which a new text is assembled. */
export interface Source {
  readonly recommendationId: string;
  readonly symbol: string;
  readonly versionId: string;
  readonly title: string;
  readonly locale: string;
  readonly languages: readonly SourceLanguage[];
  readonly paragraphs: readonly SourceParagraph[];
  readonly meantTargets: readonly MeantTarget[];
}

/** A paragraph and the source that contains it. */
export interface ParagraphSource {
  readonly source: Source;
  readonly paragraph: SourceParagraph;
}

/** A paragraph of the new text, with all source paragraphs that have the same text. */
export interface AssembledParagraph {
  readonly kind: ParagraphKind;
  readonly level: ParagraphLevel;
  readonly texts: ReadonlyMap<string, string>;
  readonly origins: readonly ParagraphSource[];
}

export interface AssembledLanguage {
  readonly locale: string;
  readonly conformed: boolean;
  readonly filedById: string | null;
}

export interface AssembledText {
  readonly paragraphs: readonly AssembledParagraph[];
  /** The languages, other than the original, in which the new text is complete. */
  readonly languages: readonly AssembledLanguage[];
}

/** Returns the paragraphs of all sources in order: first all preambular ones, then all operative ones, then all annexes. */
export function allParagraphs(sources: readonly Source[]): ParagraphSource[] {
  const parts: [ParagraphSource[], ParagraphSource[], ParagraphSource[]] = [[], [], []];
  for (const source of sources) {
    let isAnnexed = false;
    for (const paragraph of source.paragraphs) {
      isAnnexed ||= paragraph.level === ParagraphLevel.ANNEX;
      parts[paragraph.kind === ParagraphKind.PREAMBULAR ? 0 : isAnnexed ? 2 : 1].push({ source, paragraph });
    }
  }
  return parts.flat();
}

/**
 * Groups the paragraphs that are identical in one language, by their key of `mergeKeys()`. A group is at the position of its
 * first paragraph. The sources must be complete in this language.
 */
export function groupIdentical(paragraphs: readonly ParagraphSource[], locale: string): Map<string, ParagraphSource[]> {
  const keys = new Map<string, string>();
  for (const source of new Set(paragraphs.map((one) => one.source))) {
    const contents = source.paragraphs.map((one) => ({ ...one, text: one.texts.get(locale)! }));
    for (const [index, key] of mergeKeys(contents).entries()) keys.set(contents[index]!.id, key);
  }
  const groups = new Map<string, ParagraphSource[]>();
  for (const one of paragraphs) {
    const key = keys.get(one.paragraph.id)!;
    if (!groups.get(key)?.push(one)) groups.set(key, [one]);
  }
  return groups;
}

/** Returns the first paragraph that would belong to another paragraph or annex than in its source; null if there is none. */
export function findDisplaced(groups: ReadonlyMap<string, readonly ParagraphSource[]>): ParagraphSource | null {
  const keys = [...groups.keys()];
  const firsts = [...groups.values()].map((group) => group[0]!);
  const parents = parentIndexes(firsts.map(({ paragraph }) => paragraph));
  return firsts.find((_, index) => parentKey(keys[index]!) !== (keys[parents[index] ?? -1] ?? null)) ?? null;
}

/**
 * Creates the new text with one paragraph for each group. The text has a language only if no paragraph is missing in
 * it. The language is conformed only if every paragraph comes from a source that is reliable in it.
 */
export function assemble(groups: readonly (readonly ParagraphSource[])[], locale: string): AssembledText {
  const locales = new Set(groups.flat().flatMap(({ paragraph }) => [...paragraph.texts.keys()]));
  const chosen = groups.map((group) => new Map([...locales].map((language) => [language, bestOf(group, language)])));
  const languages = [...locales].sort().flatMap((language) => {
    const sources = chosen.map((byLocale) => byLocale.get(language) ?? null);
    if (language === locale || sources.includes(null)) return [];
    const sourceLanguages = sources.map((source) => languageOf(source!, language));
    return {
      locale: language,
      conformed: sourceLanguages.every((one) => one?.isReliable === true),
      filedById: sourceLanguages[0]?.filedById ?? null,
    };
  });
  const paragraphs = groups.map((origins, index) => ({
    kind: origins[0]!.paragraph.kind,
    level: origins[0]!.paragraph.level,
    texts: new Map(
      [...chosen[index]!].flatMap(([language, source]) =>
        source ? [[language, source.paragraph.texts.get(language)!] as const] : [],
      ),
    ),
    origins,
  }));
  return { paragraphs, languages };
}

/**
 * Returns the symbols of the sources that are not reliable in a language. It cannot be the original language of the new
 * text.
 */
export function unreliableIn(paragraphs: readonly ParagraphSource[], locale: string): string[] {
  const unreliable = paragraphs.filter(
    (one) => !languageOf(one, locale)?.isReliable || !one.paragraph.texts.has(locale),
  );
  return [...new Set(unreliable.map(({ source }) => source.symbol))];
}

/** Returns the one of several identical paragraphs that gives a language, a reliable one if possible. */
export function bestOf(group: readonly ParagraphSource[], locale: string): ParagraphSource | null {
  const translated = group.filter(({ paragraph }) => paragraph.texts.has(locale));
  return translated.find((one) => languageOf(one, locale)?.isReliable) ?? translated[0] ?? null;
}

export function languageOf({ source }: ParagraphSource, locale: string): SourceLanguage | undefined {
  return source.languages.find((language) => language.locale === locale);
}
