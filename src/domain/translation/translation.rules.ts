import type { Locale, Translations } from "../../platform/graphql/locale.js";
import type { PassageKind } from "./translation.enums.js";

/** Words that the room reads, and that are translated as a whole. */
export interface Passage {
  readonly kind: PassageKind;
  readonly subjectId: string;
  readonly part: string;
  readonly roundTableId: string;
  readonly agendaItemId: string;
  /** Set for a text, its amendments and its comments. */
  readonly recommendationId: string | null;
  readonly original: string;
  readonly originalLocale: Locale;
  /** The titles that staff have typed in other languages. */
  readonly typed: Translations;
  readonly stored: readonly StoredWords[];
  /** Who reads it. Null if no list shows it any more. */
  readonly audience: "PUBLIC" | "BODY" | "STAFF" | null;
  /** False if a translation would no longer help, as for a question that was set aside. */
  readonly isWanted: boolean;
  readonly isOnScreen: boolean;
  /** Null unless every delegate may know it. */
  readonly delegationId: string | null;
  readonly writtenAt: Date | null;
}

export interface StoredWords {
  readonly locale: Locale;
  readonly isByMachine: boolean;
  readonly text: string;
  /** The words that were translated, and the language for which they were taken. */
  readonly original: string;
  readonly originalLocale: Locale;
  /** In ISO 8601; null for a typed title. */
  readonly savedAt: string | null;
}

export interface ComparedWords extends StoredWords {
  readonly isOutdated: boolean;
}

/**
 * Returns what a reader gets: a current translation before an outdated one, and a person's before a machine's. An outdated one goes
 * with the words that it translates, so it stays only after an edit that has added to them, or as a title that staff have typed.
 */
export function bestTranslation(passage: Passage, locale: Locale): ComparedWords | null {
  if (locale === passage.originalLocale) return null;
  const found = [personsTranslation(passage, locale), machinesTranslation(passage, locale)];
  const typed = typedIn(passage, locale);
  const stays = (words: ComparedWords): boolean => passage.original.includes(words.original) || words.text === typed;
  return found.find((words) => words && !words.isOutdated) ?? found.find((words) => words && stays(words)) ?? null;
}

/** A typed title counts as current, unless a stored row says that it belongs to an earlier title. */
export function personsTranslation(passage: Passage, locale: Locale): ComparedWords | null {
  const { original, originalLocale } = passage;
  const stored = passage.stored.find((one) => one.locale === locale && !one.isByMachine);
  const typed = typedIn(passage, locale);
  if (typed !== undefined && typed !== stored?.text)
    return { locale, isByMachine: false, text: typed, original, originalLocale, savedAt: null, isOutdated: false };
  return stored ? { ...stored, isOutdated: stored.original !== original } : null;
}

/** Unlike a person, a machine is misled by a wrong language, so its correction outdates the translation. */
export function machinesTranslation(
  { stored, original, originalLocale }: Passage,
  locale: Locale,
): ComparedWords | null {
  const found = stored.find((one) => one.locale === locale && one.isByMachine);
  return found
    ? { ...found, isOutdated: found.original !== original || found.originalLocale !== originalLocale }
    : null;
}

/** `role`: that of the viewer at the round table. */
export function mayReadPassage(
  role: "STAFF" | "DELEGATE" | "OBSERVER" | null,
  { audience }: Pick<Passage, "audience">,
): boolean {
  if (role === null || audience === null) return false;
  return audience === "PUBLIC" || role === "STAFF" || (audience === "BODY" && role === "DELEGATE");
}

const typedIn = ({ typed }: Passage, locale: Locale): string | undefined =>
  typed[locale.toLowerCase() as keyof Translations];
