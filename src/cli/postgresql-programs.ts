import { type ChildProcess, spawn, spawnSync, type StdioOptions } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import type { Client } from "pg";
import { packageRoot } from "../platform/package-root.js";
import { IS_WINDOWS } from "../platform/shell.js";
import { CommandRefused } from "./command.js";
import { libpqConnection } from "./libpq-connection.js";

/** Returns the major version of the database server, such as 15. */
export async function serverVersion(client: Client): Promise<number> {
  const { rows } = await client.query<{ server_version_num: string }>("SHOW server_version_num");
  return Math.floor(Number(rows[0]!.server_version_num) / 10_000);
}

/**
 * Returns the folders with pg_dump, pg_restore and psql that work with a server of this major version, the oldest
 * version first. Throws `CommandRefused` if there is none.
 */
export function findPrograms(server: number): string[] {
  const folders = installedPrograms(server);
  if (folders.length > 0) return folders;
  throw new CommandRefused(`The programs for backups are missing. ${howToInstall(server)}`);
}

/** Like `findPrograms`, but the list can be empty. */
export function installedPrograms(server: number): string[] {
  const found = candidates().flatMap((folder) => {
    if (!["pg_dump", "pg_restore", "psql"].every((name) => existsSync(join(folder, IS_WINDOWS ? `${name}.exe` : name))))
      return [];
    const { stdout } = spawnSync(join(folder, "pg_dump"), ["--version"], { encoding: "utf8" });
    const version = Number(/\d+/.exec(stdout)?.[0]);
    return version >= server ? [{ folder, version }] : [];
  });
  return found.sort((a, b) => a.version - b.version).map(({ folder }) => folder);
}

export function howToInstall(server: number): string {
  const source = IS_WINDOWS
    ? 'the "Command Line Tools" of its installer, and add their folder to the PATH'
    : `the package postgresql-client-${server}`;
  return `Install pg_dump, pg_restore and psql of PostgreSQL ${server} or newer, for example as ${source}.`;
}

/** Debian, Red Hat and Windows install each version in a folder of its own, outside of the PATH. */
function candidates(): string[] {
  const below = (parent: string, name: RegExp): string[] =>
    (existsSync(parent) ? readdirSync(parent) : [])
      .filter((entry) => name.test(entry))
      .map((entry) => join(parent, entry, "bin"));
  return [
    ...below("/usr/lib/postgresql", /^\d+$/),
    ...below("/usr", /^pgsql-\d+$/),
    ...(IS_WINDOWS ? below(join(process.env["ProgramFiles"] ?? "C:/Program Files", "PostgreSQL"), /^\d+$/) : []),
    ...(process.env["PATH"] ?? "").split(delimiter).filter(Boolean),
    join(packageRoot(), "dist/postgresql/bin"),
  ];
}

export interface RunningProgram {
  readonly child: ChildProcess;
  /** Resolves when the program has ended: with null after success, otherwise with what it has reported. */
  readonly failure: Promise<string | null>;
}

/** Starts a program. With `url` it connects to this database; the password is not visible in the list of processes. */
export function startProgram(
  program: string,
  options: readonly string[],
  { url, input, output }: { url?: string; input: StdioOptions[number]; output: StdioOptions[number] },
): RunningProgram {
  const env = { ...process.env };
  const connection: string[] = [];
  if (url !== undefined) {
    const folder = mkdtempSync(join(tmpdir(), "rotunda-libpq-"));
    process.once("exit", () => rmSync(folder, { recursive: true, force: true }));
    const { conninfo, password } = libpqConnection(url, folder);
    if (password) env["PGPASSWORD"] = password;
    connection.push("--no-password", `--dbname=${conninfo}`);
  }
  const child = spawn(program, [...connection, ...options], { env, stdio: [input, output, "pipe"] as StdioOptions });
  let reported = "";
  child.stderr!.setEncoding("utf8").on("data", (text: string) => (reported += text));
  const failure = once(child, "close").then(([code, signal]) =>
    code === 0 ? null : reported.trim() || `${program} ended with ${String(signal ?? code)}.`,
  );
  return { child, failure };
}
