import { existsSync } from "node:fs";
import { join } from "node:path";
import { CommanderError } from "commander";
import type { Client } from "pg";
import type { EntityManager } from "typeorm";
import { type Config, ConfigError, DATABASE_DIRECTORY } from "../config.js";
import { startEmbeddedServer } from "../embedded-postgres/embedded-server.js";
import { runningServerUrl } from "../embedded-postgres/running-server.js";
import { sqlState } from "../platform/database/errors.js";
import { loggableError } from "../platform/monitoring/loggable-error.js";
import { adviceAfterRefusal } from "../server/database-role/advice.js";
import type { Infrastructure } from "../server/infrastructure.js";
import { namingDatabaseVariable } from "../server/meeting/hints.js";
import { requireDatabaseServer } from "../server/require-database-server.js";
import type { Reader } from "../platform/database/database.js";

/** The command failed for a reason that the user can correct. Only its message is printed. Exit code 1. */
export class CommandRefused extends Error {}

/** The arguments do not fit each other. Only the message is printed. Exit code 2. */
export class UsageError extends Error {}

export function say(text: string): void {
  process.stdout.write(`${text}\n`);
}

/** Returns an aligned text table. `columns`: the headings. */
export function tableOf(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [columns, ...rows];
  const widths = columns.map((_, at) => Math.max(...lines.map((line) => [...(line[at] ?? "")].length)));
  const padded = (cell: string, at: number): string => cell + " ".repeat(widths[at]! - [...cell].length);
  return lines.map((line) => `${line.map(padded).join("  ").trimEnd()}\n`).join("");
}

/** Sets the exit code and prints the error as a sentence; with LOG_LEVEL=debug also its stack. */
export function reportFailure(error: unknown): void {
  if (error instanceof CommanderError) {
    process.exitCode = error.exitCode === 0 ? 0 : 2; // it has printed the help or the mistake
    return;
  }
  const isMeeting = process.env["MEETING"] === "on" && !(error instanceof ConfigError);
  process.stderr.write(`${namingDatabaseVariable(messageOf(error), isMeeting)}\n`);
  if (/^(debug|trace)$/.test(process.env["LOG_LEVEL"] ?? "")) console.error(loggableError(error));
  process.exitCode = error instanceof UsageError ? 2 : 1;
}

/** The log of a command, which leaves out messages without an error. */
export function logErrors(message: string, error?: unknown): void {
  if (error !== undefined) process.stderr.write(`${message}: ${messageOf(error)}\n`);
}

/**
 * Opens the database and the keys for a command, and closes them afterwards. A server may run at the same time. With
 * `allowOtherKeys`, the command also works if the database is used with other keys.
 */
export async function withInfrastructure<T>(
  config: Config,
  work: (infrastructure: Infrastructure) => Promise<T>,
  { allowOtherKeys = false } = {},
): Promise<T> {
  // Imported here, because loading TypeORM takes half a second. Wrong arguments are reported faster this way.
  const { openInfrastructure } = await import("../server/infrastructure.js");
  const infrastructure = await openInfrastructure(config, { join: true, allowOtherKeys, log: logErrors });
  try {
    return await work(infrastructure);
  } finally {
    await infrastructure.close();
  }
}

/** Names the database without its password, so that people notice if they have set the wrong one. */
export function describeDatabase({ databaseUrl, dataDir }: Config): string {
  if (databaseUrl === null) return `the embedded database in ${dataDir}`;
  const { host, pathname } = new URL(databaseUrl);
  return `the database ${pathname.slice(1)} on ${host}`;
}

/** Returns whether the embedded database has been created. */
export function hasEmbeddedDatabase({ dataDir }: Config): boolean {
  return existsSync(join(dataDir, DATABASE_DIRECTORY));
}

/**
 * Runs `work` with the URL of the database, without migrating it and without keys. Starts the embedded database for this
 * time if no server runs it, and creates it only with `create`.
 */
export async function withDatabaseUrl<T>(
  config: Config,
  work: (url: string) => Promise<T>,
  { create = false } = {},
): Promise<T> {
  requireDatabaseServer(config);
  if (config.databaseUrl) return work(config.databaseUrl);
  if (!create && !hasEmbeddedDatabase(config))
    throw new CommandRefused(
      `There is no database in ${config.dataDir}. ${config.meeting ? "Run this in the folder in which you have started the meeting, or set DATA_DIR." : "Set DATABASE_URL or DATA_DIR. For the data of a meeting, set MEETING=on."}`,
    );
  const dataDir = join(config.dataDir, DATABASE_DIRECTORY);
  const running = await runningServerUrl(dataDir);
  if (running) return work(running);
  const server = await startEmbeddedServer({ dataDir });
  try {
    return await work(server.url);
  } finally {
    await server.stop();
  }
}

/** Runs `work` with one connection to a database. */
export async function withConnection<T>(url: string, work: (client: Client) => Promise<T>): Promise<T> {
  const { SteadyClient } = await import("../platform/database/steady-client.js");
  const client = new SteadyClient({ connectionString: url, connectionTimeoutMillis: 10_000 });
  await client.connect();
  try {
    await client.query("SET application_name = 'rotunda command'"); // a name in the URL would replace an option
    return await work(client);
  } finally {
    await client.end();
  }
}

/** Returns the id of the conference with a name such as HNCB/15. Throws `CommandRefused` if there is none. */
export async function conferenceNamed(reader: Reader, name: string): Promise<string> {
  const [found] = await reader.read((tx) => findConferences(tx, name));
  return found!.id;
}

interface NamedConference {
  readonly id: string;
  readonly name: string;
  readonly series: string;
  readonly number: number;
  readonly title: string;
}

/**
 * Returns the conference with a name such as HNCB/15, or those of all series with a number. Throws `CommandRefused` if
 * there is none.
 */
export async function findConferences(
  tx: Pick<EntityManager, "query">,
  which: string | number,
): Promise<NamedConference[]> {
  const all: NamedConference[] = await tx.query(
    `SELECT c.id, s.code || '/' || c.number AS name, s.code AS series, c.number, c.title
     FROM conference c JOIN series s ON s.id = c.series_id ORDER BY s.code, c.number`,
  );
  const found = all.filter(({ name, number }) => name === which || number === which);
  if (found.length > 0) return found;
  if (typeof which === "number") throw new CommandRefused(`There is no conference number ${which}.`);
  throw new CommandRefused(
    `There is no conference ${which}. This server has ${all.map((one) => one.name).join(", ") || "none"}.`,
  );
}

export function messageOf(error: unknown): string {
  const code = sqlState(error);
  if (/^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|ETIMEDOUT|EHOSTUNREACH)$/.test(code ?? "")) {
    return `The database cannot be reached (${code}). Check DATABASE_URL and that the database server is running.`;
  }
  if (/^(28...|3D000)$/.test(code ?? ""))
    return `The database refused the connection: ${(error as Error).message}. Check the name, the user and the password in DATABASE_URL.`;
  if (code === "42501") return `The database refused an access: ${(error as Error).message}. ${adviceAfterRefusal()}`;
  if (code === "55P03") return "Another command has locked the same rows. Wait until it has ended and try again.";
  return error instanceof Error && error.message !== "" ? error.message : `The command failed: ${String(error)}.`;
}
