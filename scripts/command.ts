import "reflect-metadata";
import type { Config } from "../src/config.js";
import { sqlState } from "../src/platform/database/errors.js";
import type { Infrastructure } from "../src/server/infrastructure.js";
import type { Reader } from "../src/platform/database/database.js";

/** The command failed for a reason that the user can correct. Only its message is printed. Exit code 1. */
export class CommandRefused extends Error {}

/** The command line is wrong. Only the message is printed, usually the usage. Exit code 2. */
export class UsageError extends Error {}

/** Returns an aligned text table. `columns`: the headings. */
export function tableOf(columns: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [columns, ...rows];
  const widths = columns.map((_, at) => Math.max(...lines.map((line) => [...(line[at] ?? "")].length)));
  const padded = (cell: string, at: number): string => cell + " ".repeat(widths[at]! - [...cell].length);
  return lines.map((line) => `${line.map(padded).join("  ").trimEnd()}\n`).join("");
}

/** Runs a command and sets the exit code. Prints errors as a sentence, and with LOG_LEVEL=debug also their stack. */
export async function runCommand(command: () => Promise<void>): Promise<void> {
  try {
    await command();
  } catch (error) {
    const isUsage = error instanceof UsageError || /^ERR_PARSE_ARGS/.test(codeOf(error) ?? "");
    process.stderr.write(`${messageOf(error)}\n`);
    if (/^(debug|trace)$/.test(process.env["LOG_LEVEL"] ?? "")) console.error(error);
    process.exitCode = isUsage ? 2 : 1;
  }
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
  const log = (message: string, error?: unknown): void => {
    if (error !== undefined) process.stderr.write(`${message}: ${messageOf(error)}\n`);
  };
  // Imported here, because loading TypeORM takes half a second. Wrong arguments are reported faster this way.
  const { openInfrastructure } = await import("../src/server/infrastructure.js");
  const infrastructure = await openInfrastructure(config, { join: true, allowOtherKeys, log });
  try {
    return await work(infrastructure);
  } finally {
    await infrastructure.close();
  }
}

/** Returns the value of an option. Throws `UsageError` unless it is a whole number from 1 to `maximum`. */
export function wholeNumber(option: string, text: string, maximum: number): number {
  const value = /^\d{1,6}$/.test(text) ? Number(text) : 0;
  if (value < 1 || value > maximum) throw new UsageError(`--${option} must be a whole number from 1 to ${maximum}.`);
  return value;
}

/** Returns the id of the conference with a name such as HNCB/15. Throws `CommandRefused` if there is none. */
export async function conferenceNamed(reader: Reader, name: string): Promise<string> {
  const all: { id: string; name: string }[] = await reader.read((tx) =>
    tx.query(
      "SELECT c.id, s.code || '/' || c.number AS name FROM conference c JOIN series s ON s.id = c.series_id ORDER BY c.id",
    ),
  );
  const found = all.find((one) => one.name === name);
  if (found) return found.id;
  throw new CommandRefused(
    `There is no conference ${name}. This server has ${all.map((one) => one.name).join(", ") || "none"}.`,
  );
}

function messageOf(error: unknown): string {
  const code = codeOf(error);
  if (/^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|ETIMEDOUT|EHOSTUNREACH)$/.test(code ?? "")) {
    return `The database cannot be reached (${code}). Check DATABASE_URL and that the database server is running.`;
  }
  if (sqlState(error) === "55P03")
    return "Another command has locked the same rows. Wait until it has ended and try again.";
  return error instanceof Error && error.message !== "" ? error.message : `The command failed: ${String(error)}.`;
}

function codeOf(error: unknown): string | undefined {
  const code = (error as { code?: unknown } | null)?.code;
  return typeof code === "string" ? code : undefined;
}
