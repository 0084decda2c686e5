/** The problems that a line of a list can have, with the field of the line and the message. */
export const PROBLEMS = {
  COUNTRY_MISSING: ["country", "The country is missing."],
  COUNTRY_UNKNOWN: ["country", "No delegation at this conference represents this country."],
  COUNTRY_AMBIGUOUS: ["country", "This name can mean several countries. Write the code instead: {detail}."],
  DELEGATION_FULL: ["country", "A delegation has {detail} delegates at most."],
  NAME_INVALID: ["name", "{detail}"],
  NAME_PLACEHOLDER: ["name", "This is a placeholder. Write the name of the person, or remove the line."],
  NAME_SEVERAL_LINES: [
    "name",
    "The name has several lines. Remove the line break, or give each person a line of the list.",
  ],
  NAME_QUESTION_MARK: [
    "name",
    "The name has a question mark. If letters were lost, save the list as a workbook or as “CSV UTF-8”.",
  ],
  NAME_REPEATED: ["name", "The list has this person in line {detail} already."],
  NAME_SHARED: ["name", "Several delegates of the delegation have this name. Change them one by one."],
  NAME_SIMILAR: ["name", "The delegation has {detail}. Use this spelling. If it is another person, confirm the name."],
  HEAD_REPEATED: ["function", "Line {detail} names the head already. List only one head."],
  OLD_HEAD_MISSING: ["function", "{detail} heads the delegation. List this person too, with another function."],
  NEW_HEAD_MISSING: ["function", "This is the head of the delegation. List the new head too."],
  EMAIL_INVALID: [
    "email",
    "This is not one e-mail address. Write exactly one, such as name@example.org. Accents and non-Latin letters before the @ are not supported.",
  ],
  EMAIL_REPEATED: [
    "email",
    "The list has this address in line {detail} already. Each person needs an address of their own.",
  ],
  EMAIL_TAKEN: ["email", "This is the address of {detail}. Each person needs an address of their own."],
  EXTERNAL_ID_INVALID: ["externalId", "{detail}"],
  EXTERNAL_ID_REPEATED: ["externalId", "The list has this external id in line {detail} already."],
  EXTERNAL_ID_TAKEN: [
    "externalId",
    "This is the external id of {detail}, who does not belong to this delegation. Only the secretariat can move a person, with addDelegate.",
  ],
  EXTERNAL_ID_DIFFERS: [
    "externalId",
    "The delegation has {detail} with another external id. If this is another person, confirm the name.",
  ],
} as const;

export type ProblemKind = keyof typeof PROBLEMS;

export interface RowProblem {
  readonly kind: ProblemKind;
  readonly field: (typeof PROBLEMS)[ProblemKind][0];
  readonly detail: string | null;
  readonly message: string;
  /** Whether the name only looks like a mistake. */
  readonly mayConfirmName?: boolean;
}

export function problemOf(kind: ProblemKind, detail: string | null = null): RowProblem {
  const [field, message] = PROBLEMS[kind];
  return { kind, field, detail, message: message.replace("{detail}", () => detail ?? "") };
}

export interface Line {
  readonly number: number;
  readonly sheet: string | null;
}

/** Returns the number of a line, with its sheet if there is one: "3 (Kenya)". */
export function lineOf({ number, sheet }: Line): string {
  return sheet === null ? String(number) : `${number} (${sheet.slice(0, 100)})`;
}
