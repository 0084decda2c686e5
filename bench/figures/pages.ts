import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../src/platform/package-root.js";
import { readResults } from "../results.js";
import type { Row } from "../statistics.js";
import { type Table, TABLES } from "./tables.js";

/** The pages that have figures from bench/results. */
export const PAGES = ["README.md", "docs/reference/performance.md", "docs/operating/scaling.md"];

/** Generated text that is not a table, by the name in its marker. */
const PARAGRAPHS: Readonly<Record<string, () => string>> = { headline, machine };

export function writePages(): void {
  for (const path of PAGES.map((page) => join(packageRoot(), page)))
    writeFileSync(path, withFigures(readFileSync(path, "utf8")));
}

/** Replaces what stands between `<!-- bench: NAME -->` and `<!-- /bench -->`. */
export function withFigures(page: string): string {
  return page.replaceAll(/<!-- bench: ([\w-]+) -->.*?<!-- \/bench -->/gs, (_, name: string) => {
    const table = TABLES[name];
    const text = table ? markdownOf(table) : PARAGRAPHS[name]?.();
    if (!text) throw new Error(`bench/figures/tables.ts has no table "${name}".`);
    return `<!-- bench: ${name} -->\n\n${text}\n\n<!-- /bench -->`;
  });
}

function markdownOf(table: Table): string {
  const rows = rowsOf(table);
  const fields = Object.keys(table.columns).filter((field) => rows.some((row) => (row[field] ?? null) !== null));
  const lines = [
    fields.map((field) => table.columns[field]),
    fields.map((field) => (rows.some((row) => typeof row[field] === "number") ? "---:" : "---")),
    ...rows.map((row) => fields.map((field) => format(row[field]))),
  ];
  const source = `\`npm run bench -- ${table.scenario}\`, ${readResults(table.scenario).at.slice(0, 10)}.`;
  return [...lines.map((cells) => `| ${cells.join(" | ")} |`), "", source].join("\n");
}

/** A contract test checks that all results come from one kind of machine. */
function machine(): string {
  const { memoryGiB, node } = readResults("conference").machine;
  return `All figures come from a machine with ${machineOf("conference")}, ${memoryGiB} GiB and Node ${node}.`;
}

function headline(): string {
  const find = (name: string, labels: Row): Record<string, string> => {
    const found = rowsOf(TABLES[name]!).find((row) =>
      Object.entries(labels).every(([field, value]) => row[field] === value),
    );
    if (!found) throw new Error(`The results for "${name}" have no row with ${JSON.stringify(labels)}.`);
    return Object.fromEntries(Object.entries(found).map(([field, value]) => [field, format(value)]));
  };
  const setup = { delay: 2, nodes: 1 };
  const { seconds } = find("arrival", setup);
  const { p50, p99, cpu, rssMiB } = find("busy-minute", setup);
  const { medianVote, slowestVote, quietVote } = find("bursts", { ...setup, burst: "150 ideas" });
  const [six, ten] = [find("capacity", { conferences: 6 }), find("capacity", { conferences: 10 })];
  const sending = (server: string): string => find("fan-out", { sockets: 1_000, eventsPerTick: 1, server })["cpu"]!;
  const { node } = readResults("conference").machine;
  return `A conference has 315 phones at five round tables, on one node with 2 ms each way to PostgreSQL. Server, database and all
clients share ${machineOf("conference")}, with Node ${node}.

- If they arrive 60 at a time, the last has signed in, loaded its round table and checked in after **${seconds} s**.
- While all five rooms are busy, a vote, idea, support or comment reaches the chair in **${p50} ms** (99th percentile, p99: ${p99} ms).
- A minute of that costs **${cpu} s** of CPU with PostgreSQL, and the node has ${rssMiB} MiB of memory.
- During 150 ideas at once in another room, a vote takes **${medianVote} ms** (slowest: ${slowestVote} ms; on a quiet server: ${quietVote} ms).
- With six busy conferences on the node, and more sockets and connections allowed, a vote reaches the chair in **${six["voteP50"]} ms** (p99: ${six["voteP99"]} ms). Ten overload it: the p99 of all actions is ${ten["p99"]} ms, but votes go first (${ten["voteP99"]} ms), and none is lost.
- One event to one of 1,000 subscribers costs **${sending("Rotunda")} µs** of CPU; Mercurius needs ${sending("Mercurius")}, plain \`graphql-ws\` ${sending("graphql-ws + PubSub")}, and a bare \`ws.send\` ${sending("raw ws")}.`;
}

/** Without the rows that `--against` adds: the manual describes the current code. */
function rowsOf({ scenario, title = "", where = () => true }: Table): Row[] {
  const rows = Object.entries(readResults(scenario).tables).find(([name]) => name.startsWith(title))?.[1];
  if (!rows?.length)
    throw new Error(`bench/results/${scenario}.json lacks the table "${title}…". Run ${scenario} again.`);
  return rows.filter((row) => (row["version"] ?? "current") === "current" && where(row));
}

function machineOf(scenario: string): string {
  const { cores, processor } = readResults(scenario).machine;
  return `${cores} cores (${processor.replaceAll(/\((R|TM)\)| Processor/g, "")})`;
}

function format(value: Row[string] | undefined): string {
  if (typeof value === "boolean") return value ? "yes" : "no";
  if (typeof value !== "number") return value ?? "";
  return value.toLocaleString("en", { maximumFractionDigits: value < 10 ? 2 : 0 });
}
