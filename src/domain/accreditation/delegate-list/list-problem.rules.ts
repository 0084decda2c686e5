/** Why a file contains no list that can be read, each with its description for the API. */
export const LIST_PROBLEMS = {
  EMPTY: "The list has no values.",
  NO_PEOPLE: "The list has only headings.",
  NO_NAMES: "No line has the name of a person.",
  TOO_LARGE: "The list has too many lines or columns. `numbers` has the limits of both.",
  TOO_MANY_PEOPLE: "The list has too many people. `numbers` has their number and the limit.",
  DIFFERENT_HEADINGS: "The list has two tables with different columns. `numbers` has the lines of their headings.",
  PERSON_ABOVE_HEADINGS: "A person would be lost. `numbers` has the line of the person and that of the headings.",
  NO_DELEGATION_COLUMN: "No column has the country or organisation.",
  NO_NAME_COLUMN: "No column has the names.",
  REPEATED_COLUMN: "Several columns are said to have the same content. `numbers` has the first two.",
  UNKNOWN_SHEET: "A chosen sheet does not exist or has no values.",
} as const;

export interface ListProblem {
  readonly kind: keyof typeof LIST_PROBLEMS;
  readonly message: string;
  readonly numbers: readonly number[];
  readonly sheet: string | null;
}

export function listProblem(kind: ListProblem["kind"], message: string, ...numbers: number[]): ListProblem {
  return { kind, message, numbers, sheet: null };
}

export function inSheet(sheet: string | null, problem: ListProblem): ListProblem {
  return { ...problem, sheet, message: `Sheet “${sheet}”: ${problem.message}` };
}

/** It is no class, because it also comes from the process that reads workbooks. */
export const isListProblem = (value: object): value is ListProblem => "kind" in value;
