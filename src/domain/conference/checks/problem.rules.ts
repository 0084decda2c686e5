import type { ProblemKind } from "./problem.enums.js";

/** A problem in a conference file. `pointer`: JSON pointer (RFC 6901) to the value; "" means the whole file. */
export interface Problem {
  pointer: string;
  message: string;
  kind: ProblemKind;
}

/** Maximum number of reported problems. If there are more, the last entry says how many are not shown. */
export const MOST_PROBLEMS = 200;

export type Path = readonly PropertyKey[];

/** Problems beyond this number are not even counted. */
export const MOST_COUNTED = 5_000;

/** No key of the format is this long. A longer one is cut, because each problem below it would repeat it. */
const KEY_LENGTH = 100;

export function pointerTo(path: Path): string {
  const steps = path.map((step) => String(step).slice(0, KEY_LENGTH));
  return steps.map((step) => `/${step.replaceAll("~", "~0").replaceAll("/", "~1")}`).join("");
}

/** Collects the problems that the checks find. */
export class Findings {
  readonly problems: Problem[] = [];

  add(path: Path, message: string, kind: ProblemKind = "INVALID"): void {
    if (this.problems.length < MOST_COUNTED) this.problems.push({ pointer: pointerTo(path), message, kind });
  }

  /** Returns the problems without duplicates, at most MOST_PROBLEMS. `isComplete`: whether the whole file was checked. */
  report(isComplete = this.problems.length < MOST_COUNTED): Problem[] {
    const seen = new Set<string>();
    const unique = this.problems.filter(({ pointer, message }) => {
      const key = `${pointer}\n${message}`;
      return !seen.has(key) && seen.add(key);
    });
    if (isComplete && unique.length <= MOST_PROBLEMS) return unique;
    const shown = unique.slice(0, MOST_PROBLEMS - 1);
    const more = isComplete ? unique.length - shown.length : "Many";
    return [...shown, { pointer: "", message: `${more} more problems are not shown.`, kind: "MORE" }];
  }
}

/**
 * Reports each value that occurs again, at its later path. Undefined values are ignored: they are reported elsewhere.
 */
export function checkUnique(
  found: Findings,
  places: Iterable<readonly [Path, string | undefined]>,
  message: string,
): void {
  const seen = new Set<string>();
  for (const [path, value] of places) {
    if (value === undefined) continue;
    if (seen.has(value)) found.add(path, message, "REPEATED");
    seen.add(value);
  }
}

/** Returns the valid items of a list with their indexes. Invalid items are undefined. */
export function readableItems<Item>(list: readonly (Item | undefined)[] | undefined): [number, Item][] {
  return [...(list ?? []).entries()].filter((pair): pair is [number, Item] => pair[1] !== undefined);
}

export type Loose<T> = T extends string | number | boolean
  ? T
  : T extends readonly (infer Item)[]
    ? (Loose<Item> | undefined)[]
    : { [Key in keyof T]?: Loose<T[Key]> | undefined };
