import { t } from "../../../messages/messages.js";
import { paragraphNumberOf } from "../amendments/change-title.js";
import { useText } from "../../../features/chair/text-query.js";
import type { Ballot } from "../../../features/chair/types.js";

/**
 * Returns the question of a ballot. The default question of the server names the text by its symbol, as a record must.
 * On the screen, words replace it. A question that the chair has written stays.
 */
export function useQuestion({ question, localQuestion, amendment, motion, recommendation }: Ballot): string {
  const { text } = useText(recommendation.id);
  if (motion) return t(`motion.question.${motion.kind}`);
  if (!isDefaultQuestion(question, amendment?.symbol ?? recommendation.symbol)) return localQuestion;
  if (!amendment) return t("question.text", { title: recommendation.title });
  const details = text?.amendments.find(({ id }) => id === amendment.id);
  if (details && details.changes.length > 1) return t("question.changes");
  const number = details && !details.parent ? paragraphNumberOf(details) : null;
  return number ? t(`question.${amendment.kind}`, { number }) : t("question.change");
}

/** Returns whether the server has made the question from the symbol and the title (question.rules.ts). */
export const isDefaultQuestion = (question: string, symbol: string): boolean =>
  ["“", "an amendment to “"].some((part) => question.startsWith(`Shall ${symbol}, ${part}`)) &&
  question.endsWith("”, be adopted?");
