import type { RoundTableEventKind } from "../../../api/generated/types.js";

/** The events, besides those of the structure, that change who takes part, or under which name and in which role. */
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
