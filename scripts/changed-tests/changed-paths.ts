import { execFileSync, spawnSync } from "node:child_process";

/**
 * Returns the paths that differ from the last commit that HEAD shares with `base`, also uncommitted and new ones. A moved
 * file counts with both paths. Returns null if there is no such commit.
 */
export function changedPaths(root: string, base: string): string[] | null {
  const options = { cwd: root, encoding: "utf8" } as const;
  const shared = spawnSync("git", ["merge-base", "--end-of-options", base, "HEAD"], options);
  if (shared.status !== 0) return null;
  const changed = execFileSync("git", ["diff", "-z", "--name-only", "--no-renames", shared.stdout.trim()], options);
  const added = execFileSync("git", ["ls-files", "-z", "--others", "--exclude-standard"], options);
  return `${changed}${added}`.split("\0").filter((path) => path !== "");
}

/** Returns the main branch of the origin, or HEAD in a repository without one. */
export function defaultBase(root: string): string {
  return spawnSync("git", ["rev-parse", "--verify", "origin/main"], { cwd: root }).status === 0
    ? "origin/main"
    : "HEAD";
}
