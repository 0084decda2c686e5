import type { AnswerPart, AnswerValue, BureauAnswer } from "./bureau-answer.entity.js";

/** Whether the bureau works on a new version of an answer that counts. */
export function isReopened({ reopenedAt }: BureauAnswer): boolean {
  return reopenedAt !== null;
}

/** Returns what the delegation has written last. */
export function newestValue(part: AnswerPart): AnswerValue {
  return part.draft ?? part;
}

export const isEmpty = ({ text, choices }: AnswerValue): boolean => text === "" && choices.length === 0;

export const isEqual = (one: AnswerValue, other: AnswerValue): boolean =>
  one.text === other.text && one.choices.join() === other.choices.join();
