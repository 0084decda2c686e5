import type { ProblemKind } from "./problem.enums.js";
import { VALUE } from "./value-sentences.rules.js";
import type { Sentence } from "../../../platform/kernel/sentence.js";

/** A problem in a conference file. `pointer`: JSON pointer (RFC 6901) to the value; "" means the whole file. */
export interface Problem {
  pointer: string;
  sentence: Sentence;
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

  add(path: Path, sentence: Sentence, kind: ProblemKind = "INVALID"): void {
    if (this.problems.length < MOST_COUNTED) this.problems.push({ pointer: pointerTo(path), sentence, kind });
  }

  /** Returns the problems without duplicates, at most MOST_PROBLEMS. `isComplete`: whether the whole file was checked. */
  report(isComplete = this.problems.length < MOST_COUNTED): Problem[] {
    const seen = new Set<string>();
    const unique = this.problems.filter(({ pointer, sentence }) => {
      const key = `${pointer}\n${sentence.en}`;
      return !seen.has(key) && seen.add(key);
    });
    if (isComplete && unique.length <= MOST_PROBLEMS) return unique;
    const shown = unique.slice(0, MOST_PROBLEMS - 1);
    const more = isComplete ? VALUE.more({ count: unique.length - shown.length }) : VALUE.manyMore;
    return [...shown, { pointer: "", sentence: more, kind: "MORE" }];
  }
}

/**
 * Reports each value that occurs again, at its later path. Undefined values are ignored: they are reported elsewhere.
 */
export function checkUnique(
  found: Findings,
  places: Iterable<readonly [Path, string | undefined]>,
  sentence: Sentence,
): void {
  const seen = new Set<string>();
  for (const [path, value] of places) {
    if (value === undefined) continue;
    if (seen.has(value)) found.add(path, sentence, "REPEATED");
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
