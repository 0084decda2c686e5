import { QUESTION } from "./question-sentences.rules.js";
import type { Sentence } from "../../../platform/kernel/sentence.js";

/** Maximum number of consultations of a conference. */
export const MAX_CONSULTATIONS = 20;
export const MAX_QUESTIONS = 20;
/** With the answers of 200 bureaus, one operation can load so many themes with the bureaus that mentioned them. */
export const MAX_THEMES = 25;

interface Question {
  readonly kind: "TEXT" | "CHOICE" | "RANK" | "SCALE";
  readonly options: readonly unknown[];
}

const OPTION_COUNTS: Readonly<Record<Question["kind"], readonly [least: number, most: number]>> = {
  TEXT: [0, 0],
  CHOICE: [2, 20],
  RANK: [2, 20],
  SCALE: [2, 2],
};

/** Returns a sentence if a question has too few or too many options; otherwise null. */
export function optionsProblem({ kind, options }: Question): Sentence | null {
  const [least, most] = OPTION_COUNTS[kind];
  if (options.length >= least && options.length <= most) return null;
  return least === most ? QUESTION.optionCount({ kind, count: most }) : QUESTION.optionRange({ kind, least, most });
}

interface AnswerProblem {
  readonly field: "text" | "choices";
  readonly sentence: Sentence;
}

/** Returns why an answer does not fit its question; null if it does. An empty answer fits every question. */
export function answerProblem(
  { kind, options }: Question,
  { text, choices }: { readonly text: string; readonly choices: readonly number[] },
): AnswerProblem | null {
  if (kind === "TEXT") return choices.length > 0 ? { field: "choices", sentence: QUESTION.needsText } : null;
  if (text !== "") return { field: "text", sentence: QUESTION.hasNoText };
  const highest = kind === "SCALE" ? 5 : options.length;
  const most = kind === "RANK" ? highest : 1;
  const areValid = choices.every(
    (choice, index) => choice >= 1 && choice <= highest && choices.indexOf(choice) === index,
  );
  if (areValid && choices.length <= most) return null;
  return { field: "choices", sentence: (most === 1 ? QUESTION.oneNumber : QUESTION.differentNumbers)({ highest }) };
}
