import type { Server } from "node:http";
import type { AddressInfo } from "node:net";
import { type Config, ConfigError } from "../config.js";
import { RightsMissing } from "./database-role/check-role.js";
import { DemoRefused } from "./demo-data.js";
import { WrongKeys } from "../platform/auth/key-binding.js";
import { KeysMissing } from "../platform/auth/keys.js";
import { DataDirectoryInUse, EmbeddedUnavailable } from "../embedded-postgres/embedded-server.js";
import { commandLine } from "../platform/package-root.js";
import { isTemporary, sqlState } from "../platform/database/errors.js";
import { NewerTables, UpgradeRefused } from "../platform/database/other-releases.js";
import { CONNECTION_LIMITS } from "../platform/http/limits.js";
import { withVariable } from "../platform/shell.js";
import { commandLineFor, namingDatabaseVariable } from "./meeting/hints.js";
import { explainSystemError } from "./system-errors.js";
import { DATABASE_WAIT } from "./wait-for-database.js";

export class PortBusy extends Error {}

type Place = Pick<Config, "host" | "port"> & Partial<Pick<Config, "meeting">>;

/**
 * Starts to listen and returns the address. Throws `PortBusy` if another program uses the port, and `ConfigError` if
 * this user or this machine cannot use HOST and PORT.
 */
export async function listen(server: Server, config: Place): Promise<string> {
  await new Promise<void>((resolve, reject) => {
    server.once("error", (error) => reject(listenError(error, config)));
    server.listen(config.port, config.host, CONNECTION_LIMITS.backlog, resolve);
  });
  server.removeAllListeners("error"); // later errors must not reject a promise that has already resolved
  const { port } = server.address() as AddressInfo;
  return `http://${config.host.includes(":") ? `[${config.host}]` : config.host}:${port}`;
}

function listenError({ code, message }: NodeJS.ErrnoException, { host, port, meeting }: Place): Error {
  const start = commandLine(meeting ? "meeting" : "start");
  if (code === "EADDRINUSE") {
    const other = port < 65_535 ? port + 1 : 4000;
    return new PortBusy(
      `Port ${port} on ${host} is in use by another program. Stop it, or choose another port: ${withVariable("PORT", other, start)}`,
    );
  }
  if (code === "EACCES" || code === "EPERM")
    return new ConfigError(
      `this user may not use port ${port}. Choose a port from 1024: ${withVariable("PORT", 4000, start)}`,
    );
  return new ConfigError(
    `HOST=${host} is not an address of this machine (${message}). Use 127.0.0.1, or 0.0.0.0 to accept connections from other machines.`,
  );
}

export function waitingNotice(error: unknown): string {
  return `The database is not available (${reasonOf(error)}). Waiting for up to ${DATABASE_WAIT.patienceMs / 1_000} seconds …`;
}

/** If a name has several addresses and all of them fail, Node's error has no message. */
const reasonOf = (error: unknown): string => (error as Error).message || (sqlState(error) ?? "no reason given");

/** Returns the text to print if the server cannot start: a sentence for known errors, a stack trace for others. */
export function explainStartupError(error: unknown, config?: Config): string {
  return namingDatabaseVariable(explain(error, config), Boolean(config?.meeting));
}

function explain(error: unknown, config?: Config): string {
  if (config?.meeting && error instanceof DataDirectoryInUse)
    return `Rotunda cannot start: ${error.message}\nIf that is your meeting and you need a new link, let it run and type: ${commandLineFor(config, "meeting", "--new-link")}`;
  if (config?.meeting && error instanceof WrongKeys) {
    const command = commandLineFor(config, "admin", "adopt-keys"); // the plain one would change the demo's database
    return `Rotunda cannot start: ${error.message.replace(commandLine("admin", "adopt-keys"), () => command)}`;
  }
  const known = [
    ConfigError,
    KeysMissing,
    WrongKeys,
    DataDirectoryInUse,
    EmbeddedUnavailable,
    DemoRefused,
    PortBusy,
    RightsMissing,
    UpgradeRefused,
    NewerTables,
  ];
  if (known.some((kind) => error instanceof kind)) return `Rotunda cannot start: ${(error as Error).message}`;
  const explanation = explainSystemError(error);
  if (explanation !== null) return `Rotunda cannot start: ${explanation}`;
  if (/^(ECONN|ENOTFOUND|EAI_|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH|28|3D|53300|57P03)/.test(sqlState(error) ?? ""))
    return `Rotunda cannot reach the database of DATABASE_URL: ${reasonOf(error)}. Check the address, the name and the password, and that the database server is running.`;
  if (/^08...$|CERT|^UNABLE_TO_/.test(sqlState(error) ?? ""))
    return `Rotunda cannot connect to the database of DATABASE_URL: ${(error as Error).message}. Check the parameters of the URL, such as sslmode, sslrootcert and options.`;
  if (isTemporary(error))
    return `Rotunda cannot reach the database${config?.databaseUrl ? " of DATABASE_URL" : ""}: ${reasonOf(error)}. Check that the database server is running, then start again.`;
  return `Rotunda cannot start: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`;
}
