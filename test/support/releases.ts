import { spawnSync } from "node:child_process";
import { chmodSync, cpSync, existsSync, mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { packageRoot } from "../../src/platform/package-root.js";
import { query } from "./chaos-database.js";

const folder = join(packageRoot(), "test/releases");

/** The versions in test/releases/, the oldest first. */
export const RELEASES = readdirSync(folder)
  .filter((name) => /^\d+\.\d+\.\d+$/.test(name))
  .sort((a, b) => a.localeCompare(b, "en", { numeric: true }));

export const LAST_RELEASE = RELEASES.at(-1)!;

export function readReleaseFile(version: string, name: string): string {
  return readFileSync(releasePath(version, name), "utf8");
}

export function dumpOf(version: string): string {
  return gunzipSync(readFileSync(releasePath(version, "database.sql.gz"))).toString();
}

export function commitOf(version: string): string {
  return readReleaseFile(version, "commit").trim();
}

export function releasePath(version: string, name: string): string {
  return join(folder, version, name);
}

/** Returns the versions from the first one that has this file. If a later one lacks it, its test fails. */
export function releasesSince(name: string): string[] {
  const first = RELEASES.findIndex((version) => existsSync(releasePath(version, name)));
  if (first === -1) throw new Error(`No release has the file ${name}.`);
  return RELEASES.slice(first);
}

export function isAtLeast(version: string, first: string): boolean {
  return RELEASES.indexOf(version) >= RELEASES.indexOf(first);
}

/** Returns whether the dump also has a breakout, an agreed amendment, a motion, an erasure and published conclusions. */
export function isExtended(version: string): boolean {
  return isAtLeast(version, "0.3.0");
}

/** Returns the number of decided ballots in the dump. The agreement, the motion and the split have one each. */
export function ballotCountOf(version: string): number {
  if (isAtLeast(version, "0.5.0")) return 6;
  return isExtended(version) ? 5 : 3;
}

/** Returns whether this copy of the repository has a commit. Logs a warning if not. */
export function hasCommit(commit: string): boolean {
  if (spawnSync("git", ["cat-file", "-e", commit], { cwd: packageRoot() }).status === 0) return true;
  const problem = `this copy of the repository lacks the commit ${commit}.`;
  if (process.env["REQUIRE_SERVICES"] === "1") throw new Error(problem);
  console.warn(`SKIPPED: ${problem} REQUIRE_SERVICES=1 makes this a failure.`);
  return false;
}

export interface RestoredRelease {
  readonly databaseUrl: string;
  /** A copy of the keys. Delete it after the test. */
  readonly keyDir: string;
  /** The access codes by name: "Chair", the heads of delegation such as "Head of AT", and except in 0.1.0 "Secretariat". */
  readonly accessCodes: Readonly<Record<string, string>>;
}

/** Loads the dump of a release into an empty database. */
export async function restoreRelease(version: string, databaseUrl: string): Promise<RestoredRelease> {
  await query(databaseUrl, dumpOf(version));
  await renewAccessCodes(databaseUrl);
  return { databaseUrl, ...copyKeysOfRelease(version) };
}

/** Makes the recorded access codes valid, whatever the date is. */
export async function renewAccessCodes(databaseUrl: string): Promise<void> {
  await query(databaseUrl, "UPDATE access_code SET expires_at = now() + interval '1 day'");
}

export function copyKeysOfRelease(version: string): Omit<RestoredRelease, "databaseUrl"> {
  const keyDir = mkdtempSync(join(tmpdir(), "rotunda-release-keys-"));
  cpSync(join(folder, version, "public-test-keys"), keyDir, { recursive: true });
  chmodSync(keyDir, 0o700);
  for (const name of readdirSync(keyDir)) chmodSync(join(keyDir, name), 0o600); // git does not store this mode
  return { keyDir, accessCodes: JSON.parse(readReleaseFile(version, "public-access-codes.json")) };
}
