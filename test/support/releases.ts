import { chmodSync, cpSync, mkdtempSync, readdirSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { packageRoot } from "../../src/platform/package-root.js";
import { query } from "./chaos-database.js";

const folder = join(packageRoot(), "releases");

/** The versions in releases/, the oldest first. */
export const RELEASES = readdirSync(folder)
  .filter((name) => /^\d+\.\d+\.\d+$/.test(name))
  .sort((a, b) => a.localeCompare(b, "en", { numeric: true }));

export function readReleaseFile(version: string, name: string): string {
  return readFileSync(join(folder, version, name), "utf8");
}

export interface RestoredRelease {
  readonly databaseUrl: string;
  /** A copy of the keys. Delete it after the test. */
  readonly keyDir: string;
  /** The access codes of "Chair" and of the heads of delegation, such as "Head of AT". */
  readonly accessCodes: Readonly<Record<string, string>>;
}

/** Loads the dump of a release into an empty database. */
export async function restoreRelease(version: string, databaseUrl: string): Promise<RestoredRelease> {
  await query(databaseUrl, readReleaseFile(version, "database.sql"));
  await query(databaseUrl, "UPDATE access_code SET expires_at = now() + interval '1 day'");
  const keyDir = mkdtempSync(join(tmpdir(), "rotunda-release-keys-"));
  cpSync(join(folder, version, "public-test-keys"), keyDir, { recursive: true });
  chmodSync(keyDir, 0o700);
  for (const name of readdirSync(keyDir)) chmodSync(join(keyDir, name), 0o600); // git does not store this mode
  return { databaseUrl, keyDir, accessCodes: JSON.parse(readReleaseFile(version, "public-access-codes.json")) };
}
