import { type Locale, textIn } from "../../platform/graphql/locale.js";
import type { Breakout } from "../breakout/breakout.entity.js";

/** Returns the question that more than half of the regions read in this language. A region can have changed its own. */
export function commonQuestion(breakouts: readonly Breakout[], locale: Locale | null): string | null {
  const questions = breakouts.map(({ title, titleTranslations }) => title && textIn(locale, title, titleTranslations));
  const isCommon = (question: string | null): boolean =>
    2 * questions.filter((other) => other === question).length > questions.length;
  return questions.find(isCommon) ?? null;
}
