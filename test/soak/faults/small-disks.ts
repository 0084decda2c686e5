import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, mkdtempSync, openSync, rmSync, writeSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe } from "@jest/globals";

const NAMESPACE = ["--user", "--map-root-user", "--mount"];
const canMount = spawnSync("unshare", [...NAMESPACE, "mount", "-t", "tmpfs", "tmpfs", tmpdir()]).status === 0;

/** Like `describe`. Skips the tests where file systems cannot be mounted, unless REQUIRE_SERVICES=1 makes them fail. */
export function describeWithDisks(title: string, tests: () => void): void {
  if (canMount || process.env["REQUIRE_SERVICES"] === "1") return describe(title, tests);
  console.warn(`SKIPPED: "${title}" needs Linux with user namespaces. REQUIRE_SERVICES=1 makes this a failure.`);
  describe.skip(title, tests);
}

/** Small file systems in a mount namespace of their own. They disappear with the test process, even after a crash. */
export interface SmallDisks {
  /** Words before a command that runs as root in the namespace. */
  readonly enter: readonly string[];
  /** Returns the path of a disk for commands in the namespace. */
  inside(name: string): string;
  /** Returns the path of a disk for all other processes. */
  outside(name: string): string;
  /** Writes a file that takes all free space. */
  fill(name: string): void;
  free(name: string): void;
  close(): Promise<void>;
}

/** `megabytes`: the size of each disk, by its name. */
export async function mountSmallDisks(megabytes: Readonly<Record<string, number>>): Promise<SmallDisks> {
  const directory = mkdtempSync(join(tmpdir(), "rotunda-disks-"));
  const inside = (name: string): string => join(directory, name);
  const mounts = Object.entries(megabytes).map(([name, size]) => {
    mkdirSync(inside(name));
    return `mount -t tmpfs -o size=${size}m,mode=700 tmpfs ${name}`;
  });
  // The namespace exists as long as `cat`, which ends when its stdin is closed.
  const script = [...mounts, "echo mounted", "exec cat"].join(" && ");
  const holder = spawn("unshare", [...NAMESPACE, "sh", "-c", script], {
    cwd: directory,
    stdio: ["pipe", "pipe", "inherit"],
  });
  const exited = once(holder, "exit");
  await Promise.race([once(holder.stdout, "data"), exited]);
  if (holder.exitCode !== null) throw new Error("The small disks could not be mounted.");
  const outside = (name: string): string => `/proc/${holder.pid}/root${inside(name)}`;
  return {
    enter: ["nsenter", `--target=${holder.pid}`, "--user", "--mount", "--preserve-credentials"],
    inside,
    outside,
    fill: (name) => fill(join(outside(name), "filler")),
    free: (name) => rmSync(join(outside(name), "filler"), { force: true }),
    close: async () => {
      holder.stdin.end();
      await exited;
      rmSync(directory, { recursive: true });
    },
  };
}

function fill(path: string): void {
  const file = openSync(path, "a");
  const block = Buffer.alloc(1 << 20);
  try {
    for (;;) writeSync(file, block);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOSPC") throw error;
  } finally {
    closeSync(file);
  }
}
