import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, lstatSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { packageRoot } from "../src/platform/package-root.js";

/** A compiled version of Rotunda. */
export interface Build {
  readonly name: string;
  readonly root: string;
}

export const CURRENT: Build = { name: "current", root: packageRoot() };

/** Builds a commit in a temporary folder, which stays for later runs. */
export function buildCommit(revision: string): Build {
  const git = { cwd: CURRENT.root, encoding: "utf8" } as const;
  const found = spawnSync("git", ["rev-parse", "--verify", "--end-of-options", `${revision}^{commit}`], git);
  if (found.status !== 0) throw new Error(`--against must be a commit of this repository, and ${revision} is none.`);
  const commit = found.stdout.trim();
  const root = join(cacheFolder(), commit);
  if (!existsSync(root)) {
    const unpacked = mkdtempSync(`${root}-`);
    const archive = join(unpacked, "commit.tar");
    execFileSync("git", ["archive", "--output", archive, commit], git);
    execFileSync("tar", ["-xf", archive, "-C", unpacked]);
    rmSync(archive);
    renameSync(unpacked, root);
  }
  sharePackages(root);
  execFileSync(process.execPath, ["scripts/prepare.mjs", "--no-pages"], { cwd: root, stdio: "inherit" });
  return { name: commit.slice(0, 8), root };
}

/** Builds the web app, which only a browser needs. */
export function buildPages({ root }: Build): void {
  execFileSync(process.execPath, ["scripts/prepare.mjs"], { cwd: root, stdio: "inherit" });
}

/** Its programs are run, so it must not be a folder that another user has prepared. */
function cacheFolder(): string {
  const { uid } = userInfo();
  const folder = join(tmpdir(), `rotunda-bench-commits-${uid}`);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  if (lstatSync(folder).uid !== uid)
    throw new Error(`${folder} belongs to another user. Set TMPDIR to another folder.`);
  return folder;
}

/** A commit with other packages gets no link, and installs its own. */
function sharePackages(root: string): void {
  const link = join(root, "node_modules");
  const lockOf = (folder: string): string => readFileSync(join(folder, "package-lock.json"), "utf8");
  if (lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink()) rmSync(link);
  if (!existsSync(link) && lockOf(root) === lockOf(CURRENT.root)) symlinkSync(join(CURRENT.root, "node_modules"), link);
}
