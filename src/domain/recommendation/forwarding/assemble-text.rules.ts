import { ParagraphKind, type ParagraphLevel } from "../paragraph.enums.js";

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

/** Returns the paragraphs of all sources in order: first all preambular ones, then all operative ones. */
export function allParagraphs(sources: readonly Source[]): ParagraphSource[] {
  const paragraphs = sources.flatMap((source) => source.paragraphs.map((paragraph) => ({ source, paragraph })));
  const ofKind = (kind: ParagraphKind): ParagraphSource[] => paragraphs.filter((one) => one.paragraph.kind === kind);
  return [...ofKind(ParagraphKind.PREAMBULAR), ...ofKind(ParagraphKind.OPERATIVE)];
}

/** Groups paragraphs that have the same text in one language. A group is at the position of its first paragraph. */
export function groupIdentical(paragraphs: readonly ParagraphSource[], locale: string): ParagraphSource[][] {
  const groups = new Map<string, ParagraphSource[]>();
  for (const one of paragraphs) {
    const text = one.paragraph.texts.get(locale)?.replace(/\s+/g, " ").trim();
    const key = text === undefined ? one.paragraph.id : `${one.paragraph.kind} ${text}`;
    const group = groups.get(key);
    if (group) group.push(one);
    else groups.set(key, [one]);
  }
  return [...groups.values()];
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

function bestOf(group: readonly ParagraphSource[], locale: string): ParagraphSource | null {
  const translated = group.filter(({ paragraph }) => paragraph.texts.has(locale));
  return translated.find((one) => languageOf(one, locale)?.isReliable) ?? translated[0] ?? null;
}

function languageOf({ source }: ParagraphSource, locale: string): SourceLanguage | undefined {
  return source.languages.find((language) => language.locale === locale);
}
