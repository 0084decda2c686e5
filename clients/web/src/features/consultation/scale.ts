import { t } from "../../messages/messages.js";

/** The numbers of a scale. */
export const SCALE = [1, 2, 3, 4, 5] as const;

/** The API needs a label for both ends of a scale. An end without words has its own number. */
export const BARE_ENDS = ["1", "5"] as const;

/** Returns what 1 and 5 mean; an empty text for an end without words. */
export function endsOf(labels: readonly string[]): [low: string, high: string] {
  const words = (end: 0 | 1): string => (labels[end] === BARE_ENDS[end] ? "" : (labels[end] ?? ""));
  return [words(0), words(1)];
}

/** Returns a sentence that explains a scale. */
export function scaleHint(labels: readonly string[]): string {
  const [low, high] = endsOf(labels);
  if (!low && !high) return t("consultation.hint.bareScale");
  const meaning = (number: number, words: string): string[] =>
    words ? [t("consultation.hint.end", { number, words: `\u2068${words}\u2069` })] : [];
  return [...meaning(1, low), ...meaning(5, high)].join(" ");
}
