import { type ColumnContent, contentOf } from "./list-terms.rules.js";
import { filledColumns, oneLine, type Table, type TableRow } from "./table.rules.js";
import { listProblem, type ListProblem } from "./list-problem.rules.js";

export interface ListColumn {
  /** From 1. The columns of a sheet with other headings continue the numbers of the sheets before it. */
  readonly number: number;
  /** The place of its cell in a line, from 0. */
  readonly index: number;
  /** Empty if the column has none. */
  readonly heading: string;
  /** The first different values. */
  readonly samples: readonly string[];
  /** Null: the user must say what the column contains. */
  readonly content: ColumnContent | null;
}

const SAMPLES = 3;

/**
 * Returns the columns that have a heading or values. An answer of the user has precedence over the heading. Two columns of
 * one kind are a question, because they can mean different things, such as the function in the delegation and at home.
 */
export function columnsOf(
  { headings, rows }: Pick<Table, "headings" | "rows">,
  firstNumber: number,
  answers: ReadonlyMap<number, ColumnContent>,
  isDelegation: (cell: string) => boolean,
): ListColumn[] {
  const columns = filledColumns([{ cells: headings ?? [] }, ...rows]).map((index) => {
    const [number, heading] = [firstNumber + index, headings?.[index] ?? ""];
    const values = [...new Set(rows.map(({ cells }) => oneLine(cells[index] ?? "")).filter(Boolean))];
    const expected = answers.get(number) ?? contentOf(heading) ?? (values.length === 0 ? "OTHER" : null);
    return { number, index, heading, values, expected };
  });
  return columns.map(({ number, index, heading, values, expected }) => {
    const isCertain =
      answers.has(number) ||
      expected === "OTHER" ||
      columns.filter((other) => other.expected === expected).length === 1 ||
      (expected === "DELEGATION" && values.every(isDelegation)); // such as codes next to names
    return { number, index, heading, samples: values.slice(0, SAMPLES), content: isCertain ? expected : null };
  });
}

const CONTENT_NAMES = {
  NAME: "the name",
  FIRST_NAME: "the first name",
  LAST_NAME: "the family name",
  FUNCTION: "the function",
  EMAIL: "the e-mail address",
  LANGUAGE: "the language",
} as const;

/** Returns why people cannot be read from these columns; null if they can. */
export function columnProblem(columns: readonly ListColumn[], hasCountries: boolean): ListProblem | null {
  const count = (content: ColumnContent): number => columns.filter((column) => column.content === content).length;
  if (count("DELEGATION") === 0 && !hasCountries)
    return listProblem("NO_DELEGATION_COLUMN", "No column contains the country or organisation of the people.");
  if (count("NAME") + count("FIRST_NAME") + count("LAST_NAME") === 0)
    return listProblem("NO_NAME_COLUMN", "No column contains the names of the people.");
  const repeated = (Object.keys(CONTENT_NAMES) as (keyof typeof CONTENT_NAMES)[]).find((content) => count(content) > 1);
  if (!repeated) return null;
  const numbers = columns.filter(({ content }) => content === repeated).map(({ number }) => number);
  const message = `Several columns are said to contain ${CONTENT_NAMES[repeated]}. Choose one. The list needs one line for each person.`;
  return listProblem("REPEATED_COLUMN", message, ...numbers.slice(0, 2));
}

/** Returns the cells of a line in the columns with this content, without empty ones. */
export function cellsWith(content: ColumnContent, columns: readonly ListColumn[], { cells }: TableRow): string[] {
  return columns.flatMap((column) => (column.content === content ? cells[column.index] || [] : []));
}
