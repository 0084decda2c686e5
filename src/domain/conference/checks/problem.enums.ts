import { registerEnumType } from "type-graphql";

const DESCRIPTIONS = {
  MISSING: "A value is required here.",
  INVALID: "The value has the wrong type or form.",
  OUT_OF_RANGE: "A number, a time, a list or a text is too small or too large.",
  REPEATED: "The value or key occurs more than once.",
  UNKNOWN_KEY: "The format has no such key.",
  UNKNOWN_REFERENCE: "The value refers to something that the file does not have.",
  ENDS_BEFORE_START: "The end is before the start.",
  UNREACHABLE: "The majority or quorum can never be reached.",
  CONFLICT: "The value does not fit the rest of the file.",
  NOT_JSON: "The file is not JSON.",
  MORE: "Further problems are not listed.",
} as const;

export type ProblemKind = keyof typeof DESCRIPTIONS;

const entries = Object.entries(DESCRIPTIONS);
export const ConferenceFileProblemKind = Object.fromEntries(entries.map(([name]) => [name, name]));
registerEnumType(ConferenceFileProblemKind, {
  name: "ConferenceFileProblemKind",
  description: "The kind of a problem in a conference file.",
  valuesConfig: Object.fromEntries(entries.map(([name, description]) => [name, { description }])),
});
