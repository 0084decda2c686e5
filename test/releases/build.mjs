import { execFile } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const repository = fileURLToPath(new URL("../..", import.meta.url));

/**
 * Builds the server and the commands of a commit with the packages of its own lock file, and returns its folder. The folder
 * stays in the user's cache, so only the first call for a commit takes time.
 * @param {string} commit the full hash
 * @returns {Promise<string>}
 */
export async function buildRelease(commit) {
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), ".cache"), "rotunda", "releases");
  const folder = join(cache, `${commit}-without-pages`);
  if (existsSync(folder)) return folder;
  mkdirSync(cache, { recursive: true });
  const draft = mkdtempSync(`${folder}.`);
  // In production, the build does not install the embedded PostgreSQL.
  const env = { ...process.env, NODE_ENV: "production", NODE_OPTIONS: "", npm_config_prefer_offline: "true" };
  const run = (cwd, program, ...args) => promisify(execFile)(program, args, { cwd, env });
  try {
    await run(repository, "git", "archive", "--output", join(draft, "source.tar"), commit);
    await run(draft, "tar", "-xf", "source.tar");
    removePages(draft);
    await run(draft, process.execPath, "scripts/prepare.mjs");
    if (!existsSync(folder)) renameSync(draft, folder); // another process may have built it in the meantime
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return folder;
}

/** Removes the builds of the pages, which the release then skips, and all development packages but the compiler. */
function removePages(folder) {
  for (const page of ["web", "playground", "reference", "sdk/archives"])
    rmSync(join(folder, "clients", page, "build.mjs"));
  rmSync(join(folder, "clients/web/generate.mjs")); // the types of the web app
  const files = ["package.json", "package-lock.json"].map((name) => join(folder, name));
  const [manifest, lock] = files.map((file) => JSON.parse(readFileSync(file, "utf8")));
  manifest.devDependencies = { "@swc/core": manifest.devDependencies["@swc/core"] };
  lock.packages[""].devDependencies = manifest.devDependencies;
  for (const [path, { dev }] of Object.entries(lock.packages))
    if (dev && !path.startsWith("node_modules/@swc/")) delete lock.packages[path];
  writeFileSync(files[0], JSON.stringify(manifest));
  writeFileSync(files[1], JSON.stringify(lock));
}
