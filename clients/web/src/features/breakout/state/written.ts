import type { Locale } from "../../../api/generated/types.js";
import { locale as pageLocale } from "../../../messages/messages.js";
import type { Written } from "../../translation/reading.js";
import type { Breakout, Idea, Topic } from "./breakout-state.js";

export const writtenIdea = ({ id, locale, body }: Idea): Written => ({ id, locale, texts: [body] });

export const writtenTopic = ({ id, titles }: Topic): Written => ({
  id,
  locale: titles[0]!.locale,
  texts: [titles[0]!.title],
  typed: Object.fromEntries(titles.map(({ locale, title }) => [locale, title])),
});

export interface TitledItem {
  readonly id: string;
  /** In the language of the page, if a person has written it in that. */
  readonly title: string;
  readonly originalTitle: string;
  readonly titleLocale: Locale;
}

/** The chair's question, or else the title of the item. The API repeats the first wording for languages that have none. */
export function writtenQuestion({ id, question, questionLocale: locale }: Breakout, item: TitledItem): Written {
  const first = locale && question[locale];
  if (!first) {
    const typed = item.title === item.originalTitle ? {} : { [pageLocale()]: item.title };
    return { id: item.id, locale: item.titleLocale, texts: [item.originalTitle], typed };
  }
  return {
    id,
    locale,
    texts: [first],
    typed: Object.fromEntries(Object.entries(question).filter(([, one]) => one !== first)),
  };
}
