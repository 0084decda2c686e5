import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../src/platform/package-root.js";
import type { MachineFacts } from "./machine.js";
import type { Outcome } from "./scenario.js";

/** When and where a scenario ran. */
export interface RunConditions {
  readonly at: string;
  readonly minutes: number;
  readonly loadBefore: string;
  readonly loadAfter: string;
  readonly machine: MachineFacts;
}

export function printResults({ tables }: Outcome, { minutes, loadBefore, loadAfter, machine }: RunConditions): void {
  for (const [title, rows] of Object.entries(tables)) {
    if (rows.length === 0) continue;
    console.log(`\n${title}`);
    console.table(rows);
  }
  const hardware = `${machine.cores} cores (${machine.processor}), ${machine.memoryGiB} GiB, Node ${machine.node}`;
  console.log(`${minutes} min, load average ${loadBefore} before and ${loadAfter} after; ${hardware}\n`);
}

/** Writes results/<scenario>.json, with one line for each row. */
export function saveResults(scenario: string, { plan, tables }: Outcome, conditions: RunConditions): void {
  const json = JSON.stringify({ scenario, ...conditions, plan, tables }, null, 2);
  const compact = json.replaceAll(/\{[^{}[\]]*\}/g, (object) => object.replaceAll(/\n */g, " "));
  writeFileSync(fileOf(scenario), `${compact}\n`);
}

export function readResults(scenario: string): RunConditions & Pick<Outcome, "tables"> {
  return JSON.parse(readFileSync(fileOf(scenario), "utf8")) as RunConditions & Pick<Outcome, "tables">;
}

const fileOf = (scenario: string): string => join(packageRoot(), "bench/results", `${scenario}.json`);
