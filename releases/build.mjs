import { execFile } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const repository = fileURLToPath(new URL("..", import.meta.url));

/**
 * Builds a commit of this repository with the packages of its own lock file, and returns its folder. The folder stays in
 * the user's cache, so only the first call for a commit takes time.
 * @param {string} commit the full hash
 * @returns {Promise<string>}
 */
export async function buildRelease(commit) {
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "rotunda", "releases");
  const folder = join(cache, commit);
  if (existsSync(folder)) return folder;
  mkdirSync(cache, { recursive: true });
  const draft = mkdtempSync(`${folder}.`);
  // In production, the build does not install the embedded PostgreSQL. Release 0.1.0 needs two more variables for this.
  const forFirstRelease = { DATABASE_URL: "postgres://unused", npm_lifecycle_event: "prestart" };
  const settings = { NODE_ENV: "production", NODE_OPTIONS: "", npm_config_prefer_offline: "true" };
  const env = { ...process.env, ...settings, ...forFirstRelease };
  const run = (cwd, program, ...args) => promisify(execFile)(program, args, { cwd, env });
  try {
    await run(repository, "git", "archive", "--output", join(draft, "source.tar"), commit);
    await run(draft, "tar", "-xf", "source.tar");
    await run(draft, process.execPath, "scripts/prepare.mjs");
    if (!existsSync(folder)) renameSync(draft, folder); // another process may have built it in the meantime
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return folder;
}
