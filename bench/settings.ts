import type { Build } from "./builds.js";

/** The command-line options. `npm run bench -- --help` explains them. */
export interface Settings {
  readonly short: boolean;
  /** Null: each scenario uses its own number. */
  readonly rounds: number | null;
  /** Null: all servers of the scenario. */
  readonly servers: readonly string[] | null;
  readonly megabytes: number | null;
  /** Another commit, which is measured in the same run. */
  readonly against: Build | null;
  /** Whether the phones of the working tree use TLS. */
  readonly encrypted: boolean;
  /** These four choose what `conference` measures. Null: its own choice. */
  readonly parts: readonly string[] | null;
  readonly delays: readonly number[] | null;
  readonly nodes: readonly number[] | null;
  readonly conferences: readonly number[] | null;
  /** The folder for CPU profiles. */
  readonly profile: string | null;
}

/** Returns the URL of a PostgreSQL server on which the benchmarks may create and drop databases. */
export function postgresUrl(): string {
  // eslint-disable-next-line no-restricted-properties -- the benchmarks are not part of the server and have their own variable
  return process.env["BENCH_POSTGRES_URL"] || "postgres://postgres@127.0.0.1:5432/postgres";
}

/** Returns the environment of a child process: production mode, without variables that would change the server. */
export function childEnvironment(options: object): Record<string, string | undefined> {
  // eslint-disable-next-line no-restricted-properties -- as above
  const { NODE_OPTIONS: _options, DATABASE_URL: _database, ...inherited } = process.env;
  return { ...inherited, NODE_ENV: "production", BENCH_CHILD: JSON.stringify(options) };
}

/** Returns the options that the runner passed to this child process. Arguments would be visible in process lists. */
export function childOptions<O>(): O {
  // eslint-disable-next-line no-restricted-properties -- as above
  return JSON.parse(process.env["BENCH_CHILD"] ?? "{}") as O;
}

/** Returns the servers that the option `--servers` selects; all by default. */
export function selectServers<T extends { readonly key: string }>(settings: Settings, all: readonly T[]): T[] {
  return all.filter(({ key }) => settings.servers === null || settings.servers.includes(key));
}

export function chromiumPath(): string {
  // eslint-disable-next-line no-restricted-properties -- as in the tests of the web app
  return process.env["CHROMIUM"] || "/usr/bin/chromium";
}
