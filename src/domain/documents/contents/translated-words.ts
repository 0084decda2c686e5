/** How files print the words of the discussion: the original first, and below it the translation that readers had. */
import type { DataRow } from "../document.js";
import type { Wording } from "../wording.js";

export const TRANSLATIONS = "translations(locale: $locale) { text isByMachine isOutdated }";

export const TRANSLATION_COLUMNS = "translation is_machine_translation";

export interface Translated {
  readonly translations: readonly {
    readonly text: string;
    readonly isByMachine: boolean;
    readonly isOutdated?: boolean;
  }[];
}

const currentOf = ({ translations }: Translated): Translated["translations"][number] | undefined =>
  translations.find(({ isOutdated }) => !isOutdated);

/** Returns the translation with its label; undefined if there is no current one. */
export function translationLine(words: Translated, wording: Wording): string | undefined {
  const found = currentOf(words);
  return found && wording.text(found.isByMachine ? "translation.machine" : "translation.person", { text: found.text });
}

export function withTranslation(original: string, words: Translated, wording: Wording): string {
  const line = translationLine(words, wording);
  return line ? `${wording.list([original])}\n${line}` : original;
}

export function translationCells(words: Translated): DataRow {
  const found = currentOf(words);
  return { translation: found?.text, is_machine_translation: found?.isByMachine };
}
