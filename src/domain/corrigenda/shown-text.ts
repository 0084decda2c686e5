import { languageTag, Locale, type Translations } from "../../platform/graphql/locale.js";
import { joinText } from "../recommendation/paragraphs.rules.js";
import { Conformity, type RecommendationVersion } from "../recommendation/versions/recommendation-version.entity.js";
import { hasSameWords } from "../recommendation/translations/same-words.rules.js";
import type { Structured } from "../recommendation/structure.rules.js";
import type { FiledParagraph } from "../recommendation/translations/translation-input.js";
import { TranslationMark } from "./corrigendum.enums.js";
import type { Corrigendum } from "./corrigendum.types.js";
import type { LateTranslation } from "./late-translation.entity.js";

/** A paragraph by its id, or null for the title. */
export type Place = string | null;

/** The current version of a text with everything that stands beside it. */
export interface StoredText {
  readonly version: RecommendationVersion;
  readonly titleTranslations: Translations;
  readonly paragraphs: readonly (Structured & {
    readonly paragraphId: string;
    readonly texts: readonly { readonly locale: Locale; readonly text: string }[];
  })[];
  /** The languages in which the version is complete. */
  readonly languages: readonly {
    readonly locale: Locale;
    readonly conformity: Conformity;
    readonly filedById: string | null;
  }[];
  /** The translations that editorial corrections have left, with the originals that they translate. */
  readonly kept: readonly { readonly paragraphId: string; readonly locale: Locale; readonly original: string }[];
  /** Those in force, by number. */
  readonly corrigenda: readonly Corrigendum[];
  readonly late: readonly LateTranslation[];
}

export interface Wording {
  readonly text: string;
  /** The original for which these words were written or last checked. */
  readonly original: string;
}

export interface ShownLanguage {
  /** Null while a paragraph is missing, and DRAFT while one is outdated. */
  readonly conformity: Conformity | null;
  /** The original, or checked in the version. After the adoption, these are the languages that were voted on. */
  readonly isVoted: boolean;
  /** Whether records and conclusions have it. It stays in them, with its mark, when a corrigendum outdates it. */
  readonly isPrinted: boolean;
  readonly outdated: readonly Place[];
  readonly marks: readonly TranslationMark[];
  readonly filedById: string | null;
}

/**
 * The current version of a text as people read it. One rule holds for each translated paragraph and title: it is outdated while the
 * original has other words than those for which it was written or last checked.
 */
export class ShownText {
  readonly version: RecommendationVersion;
  /** The title and the paragraphs, in order. */
  readonly places: readonly Place[];
  private readonly wordings = new Map<string, Wording>();
  private readonly languages = new Map<Locale, ShownLanguage>();

  constructor(readonly stored: StoredText) {
    this.version = stored.version;
    this.places = [null, ...stored.paragraphs.map(({ paragraphId }) => paragraphId)];
    this.addVersion();
    const adopted = new Map(this.places.map((place) => [place, this.originalAt(place)]));
    const numbers = new Map<string, number>();
    for (const { locale, number, proposedAt, changes } of stored.corrigenda)
      for (const { paragraphId, after } of changes) {
        const isOriginal = locale === this.version.originalLocale;
        const original = isOriginal ? after : (this.correctedBy(proposedAt, paragraphId) ?? adopted.get(paragraphId)!);
        this.wordings.set(keyOf(paragraphId, locale), { text: after, original });
        numbers.set(keyOf(paragraphId, locale), number!);
      }
    for (const { locale, words } of stored.late)
      for (const { paragraphId, text, original, afterCorrigendum } of words)
        if (afterCorrigendum >= (numbers.get(keyOf(paragraphId, locale)) ?? 0))
          this.wordings.set(keyOf(paragraphId, locale), { text, original });
  }

  get title(): string {
    return this.originalAt(null);
  }

  /** With the outdated ones. */
  get titleTranslations(): Translations {
    return this.titlesBy((locale) => this.wordsAt(null, locale));
  }

  get currentTitleTranslations(): Translations {
    return this.titlesBy((locale) => this.currentWordsAt(null, locale));
  }

  /** Undefined if the text lacks the paragraph or the title in this language. */
  wordingAt(place: Place, locale: Locale): Wording | undefined {
    return this.wordings.get(keyOf(place, locale));
  }

  wordsAt(place: Place, locale: Locale): string | undefined {
    return this.wordingAt(place, locale)?.text;
  }

  /** Also undefined if the words are outdated. */
  currentWordsAt(place: Place, locale: Locale): string | undefined {
    return this.isOutdated(place, locale) ? undefined : this.wordsAt(place, locale);
  }

  paragraphsIn(locale: Locale): FiledParagraph[] {
    return this.stored.paragraphs.map(({ paragraphId: id, kind, level }) => {
      return { id, kind, level, text: this.wordsAt(id, locale) ?? null };
    });
  }

  /** Null while a paragraph is missing in this language. */
  textIn(locale: Locale): string | null {
    const texts = this.paragraphsIn(locale).map(({ text }) => text);
    return texts.every((text) => text !== null) ? joinText(texts) : null;
  }

  originalAt(place: Place): string {
    return this.wordsAt(place, this.version.originalLocale)!;
  }

  isOutdated(place: Place, locale: Locale): boolean {
    const [translated, present] = [this.wordingAt(place, locale)?.original, this.originalAt(place)];
    return translated !== undefined && translated !== present && !hasSameWords(translated, present);
  }

  language(locale: Locale): ShownLanguage {
    if (!this.languages.has(locale)) this.languages.set(locale, this.judge(locale));
    return this.languages.get(locale)!;
  }

  private judge(locale: Locale): ShownLanguage {
    const inVersion = this.stored.languages.find((language) => language.locale === locale);
    const late = this.stored.late.find((translation) => translation.locale === locale);
    const isVoted = inVersion !== undefined && inVersion.conformity !== Conformity.DRAFT;
    const isPrinted = isVoted || late?.isChecked === true;
    const outdated = this.places.filter((place) => this.isOutdated(place, locale));
    const isComplete = this.places.every((place) => place === null || this.wordsAt(place, locale) !== undefined);
    const checked = inVersion?.conformity === Conformity.ORIGINAL ? Conformity.ORIGINAL : Conformity.CONFORMED;
    const isChecked = isPrinted && outdated.every((place) => place === null);
    return {
      conformity: !isComplete ? null : isChecked ? checked : Conformity.DRAFT,
      isVoted,
      isPrinted,
      outdated,
      marks: [
        ...(late && !isVoted ? [TranslationMark.AFTER_ADOPTION] : []),
        ...(outdated.length > 0 ? [TranslationMark.OUTDATED] : []),
      ],
      filedById: late?.filedById ?? inVersion?.filedById ?? null,
    };
  }

  private addVersion(): void {
    const { version, titleTranslations, paragraphs, kept } = this.stored;
    for (const locale of Object.values(Locale)) {
      const text = locale === version.originalLocale ? version.title : titleTranslations[languageTag(locale)];
      if (text !== undefined) this.wordings.set(keyOf(null, locale), { text, original: version.title });
    }
    for (const { paragraphId, texts } of paragraphs) {
      const original = texts.find(({ locale }) => locale === version.originalLocale)?.text ?? "";
      for (const { locale, text } of texts) this.wordings.set(keyOf(paragraphId, locale), { text, original });
    }
    for (const { paragraphId, locale, original } of kept) {
      const place = paragraphId === version.recommendationId ? null : paragraphId;
      this.wordings.set(keyOf(place, locale), { text: this.wordsAt(place, locale)!, original });
    }
  }

  /** Returns the words that corrigenda had given the original by a time. Who proposed one to a translation had read those. */
  private correctedBy(time: Date, place: Place): string | undefined {
    return this.stored.corrigenda
      .flatMap(({ locale, issuedAt, changes }) =>
        locale === this.version.originalLocale && issuedAt! <= time ? changes : [],
      )
      .findLast(({ paragraphId }) => paragraphId === place)?.after;
  }

  private titlesBy(titleIn: (locale: Locale) => string | undefined): Translations {
    const titles = Object.values(Locale).flatMap((locale) => {
      const title = locale === this.version.originalLocale ? undefined : titleIn(locale);
      return title === undefined ? [] : [[languageTag(locale), title] as const];
    });
    return Object.fromEntries(titles);
  }
}

const keyOf = (place: Place, locale: Locale): string => `${locale} ${place}`;
