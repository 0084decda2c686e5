import type { AnswerPart, AnswerValue, BureauAnswer } from "./bureau-answer.entity.js";

/**
 * Whether the bureau works on a new version of an answer that counts. The times are compared because a node of an earlier release
 * submits and reopens without knowing `reopenedAt`.
 */
export function isReopened({ submittedAt, reopenedAt }: BureauAnswer): boolean {
  return submittedAt !== null && reopenedAt !== null && reopenedAt >= submittedAt;
}

/** Returns what the delegation has written last. */
export function newestValue(answer: BureauAnswer, part: AnswerPart): AnswerValue {
  return (isReopened(answer) && part.draft) || part;
}

export const isEmpty = ({ text, choices }: AnswerValue): boolean => text === "" && choices.length === 0;

export const isEqual = (one: AnswerValue, other: AnswerValue): boolean =>
  one.text === other.text && one.choices.join() === other.choices.join();
