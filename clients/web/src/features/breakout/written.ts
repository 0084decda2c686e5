import type { Written } from "../translation/reading.js";
import type { Breakout, Idea, Topic } from "./breakout-state.js";

export const writtenIdea = ({ id, locale, body }: Idea): Written => ({ id, locale, texts: [body] });

export const writtenTopic = ({ id, titles }: Topic): Written => ({
  id,
  locale: titles[0]!.locale,
  texts: [titles[0]!.title],
  typed: Object.fromEntries(titles.map(({ locale, title }) => [locale, title])),
});

/** Null if the chair has asked no question. The API repeats the first wording for languages that have none. */
export function writtenQuestion({ id, question, questionLocale: locale }: Breakout): Written | null {
  const first = locale && question[locale];
  if (!first) return null;
  return {
    id,
    locale,
    texts: [first],
    typed: Object.fromEntries(Object.entries(question).filter(([, one]) => one !== first)),
  };
}
