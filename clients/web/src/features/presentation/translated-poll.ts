import type { Words, Written } from "../translation/reading.js";
import type { Poll } from "./presentation-changes.js";

export const writtenPoll = ({ id, locale, question, options }: Poll): Written => ({
  id,
  locale,
  texts: [question, ...options],
});

/** Returns a poll with these words as its question and options. The words of a word cloud stay as they were sent. */
export function inWords<One extends Poll>(poll: One, [question, ...parts]: readonly Words[]): One {
  const options = parts.map(({ text }) => text);
  const labelOf = (label: string): string => (poll.kind === "CHOICE" && options[poll.options.indexOf(label)]) || label;
  const results = poll.results?.map((result) => ({ ...result, label: labelOf(result.label) })) ?? null;
  return { ...poll, question: question!.text, options, results };
}
