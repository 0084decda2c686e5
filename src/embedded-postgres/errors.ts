/** Another running process uses the data directory. Two servers on one directory would destroy the data. */
export class DataDirectoryInUse extends Error {
  override readonly name = "DataDirectoryInUse";

  constructor(
    readonly dataDir: string,
    /** The process that uses the directory; undefined if it runs in another container. */
    readonly pid: number | undefined,
  ) {
    super(
      pid === undefined
        ? `The database directory ${dataDir} is used by a server in another container or process namespace. ` +
            "Stop that server, or set another DATA_DIR for this one."
        : `The database directory ${dataDir} is used by process ${pid}, which is still running. ` +
            `Stop it first (kill -INT ${pid}), or set another DATA_DIR for this server.`,
    );
  }
}

/** The embedded PostgreSQL cannot run on this machine. The message suggests to use another PostgreSQL server. */
export class EmbeddedUnavailable extends Error {
  override readonly name = "EmbeddedUnavailable";

  constructor(reason: string, options?: ErrorOptions) {
    super(
      `The embedded PostgreSQL cannot be used: ${reason}\n` +
        "Set DATABASE_URL to a PostgreSQL server (15 or newer), e.g. postgresql://user:password@host:5432/rotunda.",
      options,
    );
  }
}

/** Returns the error for a PostgreSQL program that ended while starting, according to the last lines that it wrote. */
export function failureOf(program: string, code: number | null, lastLines: string, dataDir: string): Error {
  if (/No space left on device|Disk quota exceeded/.test(lastLines))
    return Object.assign(new Error(`${program}: no space left on device`), { code: "ENOSPC", path: dataDir });
  return new EmbeddedUnavailable(`${program} ended with code ${code}.\n${lastLines}`);
}
