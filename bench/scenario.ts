import type { Settings } from "./settings.js";
import type { Row } from "./statistics.js";

export interface Outcome {
  /** The volumes of the run. */
  readonly plan: object;
  /** Medians of all rounds, by the title of their table. */
  readonly tables: Readonly<Record<string, readonly Row[]>>;
  /** Errors of measured servers. If there are any, the program ends with code 1. */
  readonly failures: readonly string[];
}

export interface Scenario {
  readonly name: string;
  /** The command-line argument that runs all scenarios of this group. */
  readonly group: "conference" | "live" | "requests" | "sitting" | "votes";
  readonly description: string;
  run(settings: Settings): Promise<Outcome>;
}

/** Prints a line on the terminal while a scenario runs. */
export function logProgress(line: string): void {
  console.error(`  ${line}`);
}
