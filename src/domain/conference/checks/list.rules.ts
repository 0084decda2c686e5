import { z } from "zod";

/** A megabyte can contain a million problems, which do not fit into the memory. After this many, reading stops. */
const MOST_ISSUES = 5_000;

/** The issues in the lists of the running `parseLists()`. An issue counts for each list around it. */
let issues = 0;

/** Parses like zod. If `isComplete` is false, the value has so many problems that later lists were not read. */
export function parseLists<Value>(parse: () => Value): { readonly parsed: Value; readonly isComplete: boolean } {
  issues = 0;
  const parsed = parse();
  const isComplete = issues <= MOST_ISSUES;
  issues = 0;
  return { parsed, isComplete };
}

/** A list in a conference file. Unlike `z.array()`, it does not check the entries beyond its maximum. */
export function list<Entry extends z.ZodType>(
  entry: Entry,
  maximum: number,
  minimum = 0,
): z.ZodType<z.output<Entry>[], z.input<Entry>[]> {
  const cut = (value: z.input<Entry>[]): unknown =>
    Array.isArray(value) ? value.slice(0, issues > MOST_ISSUES ? minimum : maximum + 1) : value;
  // `when` is the only hook that also runs after an entry has failed.
  const when = (payload: { readonly issues: readonly unknown[] }): boolean => {
    issues += payload.issues.length;
    return false;
  };
  const entries = z.array(entry).min(minimum).max(maximum);
  return z.preprocess(
    cut,
    entries.refine(() => true, { when }),
  );
}
