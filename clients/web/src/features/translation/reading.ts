import type { Locale, TranslatedWordsFragment } from "../../api/generated/types.js";

export type Translation = TranslatedWordsFragment;
export type BySubject = ReadonlyMap<string, readonly Translation[]>;

/** Something that a person has written for the room. */
export interface Written {
  readonly id: string;
  /** Null if an earlier client has named no language. */
  readonly locale: Locale | null;
  /** Its words, and after them the options of a poll. */
  readonly texts: readonly string[];
  /** The titles that staff have typed in other languages. They are known before the translations have loaded. */
  readonly typed?: Readonly<Partial<Record<Locale, string | null>>>;
}

export interface Words {
  readonly text: string;
  readonly locale: Locale | null;
}

export interface Reading {
  /** Null if it needs no translation. */
  readonly state: (typeof STATES)[number] | null;
  readonly from: Locale | null;
  /** One for each of the texts: its translation, or the original while it has none. */
  readonly parts: readonly Words[];
}

/** A poll has the first state that one of its parts has, so no doubtful words are without their label. */
const STATES = ["outdated", "machine", "waiting", "translated"] as const;

/** Returns what a reader of one language gets. An edit outdates a translation at once, without an event for that. */
export function readingOf(written: Written, translations: readonly Translation[], into: Locale): Reading {
  const { locale, texts, typed } = written;
  // The translation of removed words goes with them. Only a title that staff have typed stays.
  const stays = ({ original, text }: Translation, index: number): boolean =>
    original === null || texts[index]!.includes(original) || text === typed?.[into];
  const found = texts.map((_, index) =>
    locale === into
      ? undefined
      : translations.find((one) => one.locale === into && Number(one.part) === index && stays(one, index)),
  );
  const from = locale ?? found.find((one) => one)?.originalLocale ?? null;
  const title = typed?.[into];
  if (title && !found[0] && from !== into) return { state: "translated", from, parts: [{ text: title, locale: into }] };
  const states = found.map((one, index) => {
    if (!one) return from && from !== into ? "waiting" : null;
    if (one.original !== texts[index] || (one.isByMachine && one.originalLocale !== from)) return "outdated";
    return one.isByMachine ? "machine" : "translated";
  });
  return {
    state: STATES.find((state) => states.includes(state)) ?? null,
    from,
    parts: texts.map((text, index) => found[index] ?? { text, locale: from }),
  };
}

/** Whether it can have a translation into a language. Words without a language are told apart by their script. */
export const isForeign = ({ locale, texts }: Written, into: Locale): boolean =>
  (locale ?? (/[\u0621-\u064a]{2}/.test(texts[0]!) ? "AR" : "EN")) !== into;

/** The lists of other objects stay the same, so their rows are not drawn again. */
export function withTranslations(before: BySubject, added: readonly Translation[]): BySubject {
  const after = new Map(before);
  for (const one of added) {
    const others = after.get(one.subjectId)?.filter(({ part, locale }) => part !== one.part || locale !== one.locale);
    after.set(one.subjectId, [...(others ?? []), one]);
  }
  return after;
}
