import type { Locale } from "../../api/generated/types.js";
import type { Breakout, Idea, Topic } from "../../features/breakout/breakout-state.js";
import type { HallLanguage } from "../../features/hall/hall-languages.js";
import type { HallRoundTable } from "../../features/hall/types.js";
import { type Language, t } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import { InLanguage, type Wording } from "./breakout-parts.js";

/** What all scenes of a breakout get. */
export interface PartProps {
  readonly item: HallRoundTable["agendaItems"][number];
  readonly roundTable: HallRoundTable;
  readonly breakout: Breakout;
  readonly languages: readonly HallLanguage[];
}

export function IdeaBy({ idea, roundTable, breakout }: PartProps & { readonly idea: Idea }) {
  const seat = roundTable.seats.find(({ delegation }) => delegation.id === idea.delegation?.id);
  return (
    <p className="hall-idea-by">
      {seat && !breakout.hidesNames && <bdi>{nameOf(seat.delegation)}</bdi>}
      <span>{t(`breakout.kind.${idea.kind}`)}</span>
      {idea.supportCount > 0 && <span>{t("breakout.haveThisToo", { count: idea.supportCount })}</span>}
    </p>
  );
}

export function IdeaWords({ idea }: { readonly idea: Idea }) {
  return <InLanguage text={idea.body} language={languageOf(idea.locale)} />;
}

export const languageOf = (locale: Locale): Language => locale.toLowerCase() as Language;

/** Returns the titles in the order of the hall's languages, or else the first one that the topic got. */
export function titlesOf({ titles }: Topic, languages: readonly HallLanguage[]): Wording[] {
  const all = titles.map(({ title, locale }) => ({ text: title, language: languageOf(locale) }));
  const shown = languages.flatMap(({ language }) => all.filter((one) => one.language === language));
  return shown.length > 0 ? shown : all.slice(0, 1);
}

/** The API repeats the first wording for languages that have none, so the language of a repeated one is not known. */
export function questionOf({ question }: Breakout, languages: readonly HallLanguage[]): Wording[] | null {
  const wordings = languages.flatMap(({ language }) => {
    const text = question[language.toUpperCase() as Locale];
    const isRepeated = Object.values(question).filter((other) => other === text).length > 1;
    return text === null ? [] : [{ text, language: isRepeated ? undefined : language }];
  });
  return wordings.length > 0 ? wordings : null;
}
