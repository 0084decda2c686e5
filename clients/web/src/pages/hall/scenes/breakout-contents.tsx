import type { Locale } from "../../../api/generated/types.js";
import type { Breakout, Idea, Topic } from "../../../features/breakout/state/breakout-state.js";
import { writtenIdea, writtenTopic } from "../../../features/breakout/state/written.js";
import type { HallWords } from "../../../features/hall/hall-words.js";
import type { Written } from "../../../features/translation/reading.js";
import type { HallLanguage } from "../../../features/hall/hall-languages.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import { type Language, t } from "../../../messages/messages.js";
import { useDelegationNames } from "../../../parts/round-table/use-delegation-names.js";
import { InLanguage, type Wording } from "./breakout-parts.js";

/** What all scenes of a breakout get. */
export interface PartProps {
  readonly item: HallRoundTable["agendaItems"][number];
  readonly roundTable: HallRoundTable;
  readonly breakout: Breakout;
  readonly languages: readonly HallLanguage[];
  readonly wordsOf: HallWords;
}

export function IdeaBy({ idea, roundTable, breakout }: PartProps & { readonly idea: Idea }) {
  const id = idea.delegation?.id;
  const name = useDelegationNames(roundTable.seats, [id]).get(id ?? "");
  return (
    <p className="hall-idea-by">
      {name && !breakout.hidesNames && <bdi>{name}</bdi>}
      <span>{t(`breakout.kind.${idea.kind}`)}</span>
      {idea.supportCount > 0 && <span>{t("breakout.haveThisToo", { count: idea.supportCount })}</span>}
    </p>
  );
}

export const languageOf = (locale: Locale): Language => locale.toLowerCase() as Language;

/** Returns the wordings that exist, in the order of the hall's languages. An original in another language comes last. */
export function wordingsOf(written: Written, { languages, wordsOf }: PartProps): Wording[] {
  const all = languages.map((language) => wordsOf(written, language)[0]!);
  const own = all.filter(({ locale }, index) => languageOf(locale!) === languages[index]!.language);
  const shown = own.some(({ locale }) => locale === written.locale)
    ? own
    : [...own, { text: written.texts[0]!, locale: written.locale }];
  return shown.map(({ text, locale }) => ({ text, language: languageOf(locale!) }));
}

export const titlesOf = (topic: Topic, props: PartProps): Wording[] => wordingsOf(writtenTopic(topic), props);

/** An idea in the first language of the hall that has it, and smaller in the others. */
export function IdeaWords({ idea, ...props }: PartProps & { readonly idea: Idea }) {
  return wordingsOf(writtenIdea(idea), props).map((wording) => <InLanguage key={wording.language} {...wording} />);
}
