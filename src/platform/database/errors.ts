/** Returns the SQLSTATE of a database error or Node's code of a connection error; undefined for other errors. */
export function sqlState(error: unknown): string | undefined {
  const outer = error as { driverError?: { code?: unknown }; code?: unknown } | null;
  const code = outer?.driverError?.code ?? outer?.code;
  return typeof code === "string" ? code : undefined;
}

export const FOREIGN_KEY_VIOLATION = "23503";
export const UNIQUE_VIOLATION = "23505";

// Connection lost, too many connections, serialisation failure, deadlock, lock and statement timeouts, shutdown.
const TEMPORARY_CODES =
  /^(08...|25P0[23]|40001|40P01|53...|55P03|57014|57P0.|ECONNREFUSED|ECONNRESET|EPIPE|ETIMEDOUT|EHOSTUNREACH)$/;
// While PostgreSQL is down, its Unix socket or the name of its container does not exist.
const CONNECTING = /^(connect|getaddrinfo)$/;
// Errors of the pg package that have no code. The second one also occurs after the process was paused.
const TEMPORARY_MESSAGES =
  /timeout exceeded when trying to connect|^timeout expired$|Query read timeout|Connection terminated|not queryable|Client was closed/;
// TypeORM reports this for the next statement of a transaction whose connection was lost between two statements.
const CONNECTION_RELEASED = /^QueryRunner(Provider)?AlreadyReleasedError$/;

/** Returns whether the error is temporary: the same work may succeed when it is repeated. */
export function isTemporary(error: unknown): boolean {
  const { name = "", message = "", syscall = "" } = (error ?? {}) as Partial<NodeJS.ErrnoException>;
  return (
    TEMPORARY_CODES.test(sqlState(error) ?? "") ||
    isDiskFull(error) ||
    isReadOnly(error) ||
    CONNECTING.test(syscall) ||
    TEMPORARY_MESSAGES.test(message) ||
    CONNECTION_RELEASED.test(name)
  );
}

/** Returns whether PostgreSQL or this process could not write a file because its disk is full. */
export function isDiskFull(error: unknown): boolean {
  return /^(53100|ENOSPC|EDQUOT)$/.test(sqlState(error) ?? "");
}

const READ_ONLY = "25006";

/** Returns whether the database accepts no writes, as a former primary or a standby during a failover. */
export function isReadOnly(error: unknown): boolean {
  return sqlState(error) === READ_ONLY;
}

/** A new connection has reached a standby. */
export class StandbyRefused extends Error {
  readonly code = READ_ONLY;

  constructor() {
    super("the database server is a standby");
  }
}
