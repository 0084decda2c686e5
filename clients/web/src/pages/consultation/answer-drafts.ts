import type { Part, Question } from "../../features/consultation/types.js";

export const draftName = (consultationId: string, { number }: Question): string => `answer ${consultationId} ${number}`;

/** The answer as a draft stores it: the text, or the numbers of the options, such as `3,1`. */
export const toDraft = (part: Part | undefined): string => part?.text || (part?.choices.join(",") ?? "");

export const choicesIn = (draft: string): number[] => (draft === "" ? [] : draft.split(",").map(Number));

/** Whether the server would store the same for both. It trims and normalizes a text. */
export const isSameAnswer = (one: string, other: string): boolean =>
  one.trim().normalize() === other.trim().normalize();

export function partOf(answer: { readonly parts: readonly Part[] } | null, { number }: Question): Part | undefined {
  return answer?.parts.find(({ questionNumber }) => questionNumber === number);
}
