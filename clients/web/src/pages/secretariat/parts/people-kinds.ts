import type { RoundTableEventKind } from "../../../api/generated/types.js";

/** The events that change the list of participants, besides `ANY_STRUCTURE`. Assigning a translator has no such event. */
export const PEOPLE_KINDS: readonly RoundTableEventKind[] = [
  "DELEGATE_ADDED",
  "DELEGATE_FUNCTION_CHANGED",
  "HEAD_HANDED_OVER",
  "PERSON_RENAMED",
  "ADMISSION_GRANTED",
  "ADMISSION_ENDED",
  "CREDENTIALS_OFFICER_APPOINTED",
  "CREDENTIALS_OFFICER_DISMISSED",
];
