import { randomBytes } from "node:crypto";
import { chmod, chown, readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { syncDirectory } from "../platform/sealing/durable-files.js";
import { EmbeddedUnavailable, failureOf } from "./errors.js";
import { LOCKED_ELSEWHERE, startGuarded } from "./guard.js";
import type { RunAs } from "./run-as.js";

export const SUPERUSER = "rotunda";

/** The paths inside the data directory. */
export interface Layout {
  readonly dataDir: string;
  readonly cluster: string;
  readonly passwordFile: string;
  readonly guardLock: string;
}

export function layoutOf(dataDir: string): Layout {
  return {
    dataDir,
    cluster: join(dataDir, "cluster"),
    passwordFile: join(dataDir, "password"),
    guardLock: join(dataDir, "guard.lock"),
  };
}

/** Creates the database cluster if it does not exist. Returns false if another guard has locked the directory. */
export async function ensureCluster(layout: Layout, runAs: RunAs, durable: boolean): Promise<boolean> {
  const existing = await textOf(join(layout.cluster, "PG_VERSION"));
  const installed = runAs.binaries.version.split(".")[0];
  if (existing === installed) return true;
  if (existing !== undefined) {
    throw new EmbeddedUnavailable(
      `${layout.cluster} was created by PostgreSQL ${existing}, but version ${installed} is installed. ` +
        "Dump it with the old version and restore it, or move the directory away to start with an empty database.",
    );
  }
  await ensurePassword(layout, runAs);
  return initialise(layout, runAs, durable);
}

/** Creates the cluster as `cluster.new` and then renames it. After a crash, the next start deletes `cluster.new`. */
async function initialise(layout: Layout, runAs: RunAs, durable: boolean): Promise<boolean> {
  const draft = `${layout.cluster}.new`;
  const { exited } = startGuarded({
    command: [
      ...runAs.prefix,
      join(runAs.binaries.directory, "bin", "initdb"),
      ...initdbArguments(layout, draft, durable),
    ],
    lockFile: layout.guardLock,
    leftover: draft,
    uid: runAs.uid,
  });
  const { code, lastLines } = await exited;
  if (code === LOCKED_ELSEWHERE) return false;
  if (code !== 0) throw failureOf("initdb", code, lastLines, layout.dataDir);
  await rename(draft, layout.cluster);
  if (durable) syncDirectory(layout.dataDir);
  return true;
}

function initdbArguments(layout: Layout, pgdata: string, durable: boolean): string[] {
  return [
    `--pgdata=${pgdata}`,
    `--username=${SUPERUSER}`,
    `--pwfile=${layout.passwordFile}`,
    "--auth=scram-sha-256",
    "--encoding=UTF8",
    // PostgreSQL sorts texts itself. With the system's C library, an upgrade of the system could break indexes.
    "--locale-provider=builtin",
    "--builtin-locale=C.UTF-8",
    `--locale=${process.platform === "linux" ? "C.UTF-8" : "C"}`, // macOS has no C.UTF-8
    ...(durable ? [] : ["--no-sync"]),
  ];
}

/** Creates the password file if it does not exist. This happens before initdb, which reads it. */
async function ensurePassword(layout: Layout, runAs: RunAs): Promise<void> {
  if ((await textOf(layout.passwordFile)) === undefined) {
    const draft = `${layout.passwordFile}.new`;
    await writeFile(draft, randomBytes(24).toString("base64url"), { mode: 0o600, flush: true });
    await rename(draft, layout.passwordFile);
  }
  if (runAs.uid !== undefined) await chown(layout.passwordFile, runAs.uid, runAs.uid); // initdb reads it
}

export async function readPassword(layout: Layout): Promise<string> {
  const password = await textOf(layout.passwordFile);
  if (!password) {
    throw new EmbeddedUnavailable(
      `${layout.passwordFile} is missing. Restore it together with the rest of ${layout.dataDir}.`,
    );
  }
  await chmod(layout.passwordFile, 0o600); // a restored copy may be readable for other users
  return password;
}

async function textOf(path: string): Promise<string | undefined> {
  return readFile(path, "utf8").then(
    (text) => text.trim(),
    (error: NodeJS.ErrnoException) => {
      if (error.code === "ENOENT") return undefined;
      throw error;
    },
  );
}
