import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../../src/platform/package-root.js";

/** A row of a table in docs/reference/limits.md. */
export interface Limit {
  readonly section: string;
  readonly what: string;
  /** In bytes or milliseconds, if the page gives a unit. */
  readonly value: number;
  /** Without backticks. */
  readonly refusal: string;
}

const UNITS: Readonly<Record<string, number>> = {
  "": 1,
  KiB: 1024,
  MiB: 1024 * 1024,
  seconds: 1_000,
  "days ahead": 1,
};

const PAGE = readFileSync(join(packageRoot(), "docs/reference/limits.md"), "utf8");

/** The environment of a process with the heap that the page names. */
export const HEAP_CAP = { NODE_OPTIONS: `--max-old-space-size=${/heap of (\d+) MiB/.exec(PAGE)![1]}` };

/** All rows that are written by hand. A row that names several inputs becomes one limit for each. */
export const DOCUMENTED: readonly Limit[] = PAGE.replaceAll(/<!-- generated: .*?<!-- \/generated -->/gs, "")
  .split(/^## /m)
  .flatMap((text) => {
    const [section, ...lines] = text.split("\n");
    const rows = lines.filter((line) => line.startsWith("|") && !/^\| (what \||---)/.test(line));
    return rows.flatMap((row) => limitsIn(section!, row));
  });

function limitsIn(section: string, row: string): Limit[] {
  const [, what, limit, refusal] = row.split("|").map((cell) => cell.trim());
  const [, digits, unit] = /^([\d,]+) ?(.*)$/.exec(limit!) ?? [];
  const value = Number(digits?.replaceAll(",", "")) * UNITS[unit!]!;
  if (Number.isNaN(value)) throw new Error(`This row has no limit: ${row}`);
  const inputs = [...what!.matchAll(/`(\w+\.[\w.]+|\/[\w/]+)`/g)].map(([, name]) => name!);
  return (inputs.length > 0 ? inputs : [what!]).map((one) => ({
    section,
    what: one,
    value,
    refusal: refusal!.replaceAll("`", ""),
  }));
}
