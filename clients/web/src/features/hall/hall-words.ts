import type { Locale } from "../../api/generated/types.js";
import { useStore } from "../../parts/use-store.js";
import { readingOf, type Words, type Written } from "../translation/reading.js";
import { useTranslationStore } from "../translation/scope.js";
import { type HallLanguage, useHallLanguages } from "./hall-languages.js";

/** Returns the parts of something in one language of the hall. A part without a translation is the original. */
export type HallWords = (written: Written, language: Pick<HallLanguage, "language">) => readonly Words[];

/** Follows the translations under an agenda item. Nobody can touch a label here, so the words say what they are. */
export function useHallWords(agendaItemId: string | null): HallWords {
  const languages = useHallLanguages();
  const { data } = useStore(useTranslationStore(agendaItemId === null ? null : { agendaItemId }, null));
  return (written, { language }) => {
    const into = language.toUpperCase() as Locale;
    const { state, parts } = readingOf(written, data?.bySubject.get(written.id) ?? [], into);
    const mark = state === "machine" ? "hall.byMachine" : state === "outdated" ? "hall.outdatedAfter" : null;
    const note = mark && languages.find((one) => one.language === language)?.t(mark);
    return note ? parts.with(0, { ...parts[0]!, text: `${parts[0]!.text} ${note}` }) : parts;
  };
}
