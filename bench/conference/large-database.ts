import { execFile } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Device } from "../device.js";
import { multiplyRows } from "../multiply-rows.js";
import { childEnvironment } from "../settings.js";
import { median, sum } from "../statistics.js";
import { type Cluster, secondsOf } from "./cluster.js";
import type { Venue } from "./venue.js";

/**
 * Measures work that reads much, after copies of all rows have made the database large. No other part can follow it.
 * Searches and documents count as the median of five, after one that warms up; the commands run once.
 */
export async function measureLargeDatabase(venue: Venue): Promise<void> {
  const { cluster, plan } = venue;
  const { chair, place } = (await venue.regions())[0]!;
  await cluster.settle();
  const added = await cluster.withConnection(async (client) => {
    await client.query("BEGIN");
    const rows = await multiplyRows(client, plan.large.copies);
    await client.query("COMMIT");
    await client.query("VACUUM");
    return rows;
  });
  const { device } = chair;
  const search = (text: string): Promise<unknown> =>
    device.send("SearchResults", { conferenceId: place.conferenceId, text, locale: "EN" });
  const file = join(cluster.location.dataDir, "backup");
  const jobs: Readonly<Record<string, () => Promise<unknown>>> = {
    "search for a frequent word": () => search("databases"),
    "search for a missing word": () => search("harbour"),
    "summary record, DOCX": () => download(device, `summary-record/${place.roundTableId}/en.docx`),
    "attendance, CSV": () => download(device, `attendance/${place.roundTableId}/en.csv`),
    "breakout, CSV": () => download(device, `breakout-report/${place.breakoutId}/en.csv`),
  };
  const report = (job: string, seconds: number): void => {
    const values = { rows: sum([...added.values()]), milliseconds: seconds * 1_000 };
    venue.measurements.push({ table: "A large database", labels: { job }, values });
  };
  for (const [job, work] of Object.entries(jobs)) {
    await work(); // starts the process that renders files
    const times: number[] = [];
    while (times.length < plan.large.rounds) times.push(await secondsOf(work));
    report(job, median(times));
  }
  report("audit verify", await secondsOf(() => runCommand(cluster, "audit", "verify", "BENCH0/1")));
  report("backup", await secondsOf(() => runCommand(cluster, "backup", file)));
  rmSync(file);
}

async function download({ port, token }: Device, path: string): Promise<void> {
  const headers = { authorization: `Bearer ${token}` };
  const response = await fetch(`http://127.0.0.1:${port}/files/${path}`, { headers });
  if (!response.ok) throw new Error(`${path}: ${response.status} ${await response.text()}`);
  await response.arrayBuffer();
}

function runCommand({ options, location }: Cluster, ...args: string[]): Promise<unknown> {
  const env = {
    ...childEnvironment({}),
    NODE_ENV: undefined,
    DATABASE_URL: location.databaseUrl,
    DATA_DIR: location.dataDir,
  };
  return promisify(execFile)(process.execPath, [join(options.build.root, "dist/src/cli/run.js"), ...args], { env });
}
