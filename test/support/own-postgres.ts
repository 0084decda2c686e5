import { once } from "node:events";
import { appendFileSync, chownSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { execFileSync } from "node:child_process";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pg from "pg";
import { locateBinaries } from "../../src/embedded-postgres/binaries.js";
import { type GuardedProcess, startGuarded } from "../../src/embedded-postgres/guard.js";
import { chooseRunAs, type RunAs } from "../../src/embedded-postgres/run-as.js";
import { eventually } from "./eventually.js";
import { openServer, type OpenServer } from "./server.js";
import { freePort } from "./server-process.js";

/** A running PostgreSQL. Its superuser `rotunda` needs no password. */
export interface OwnPostgres {
  readonly port: number;
  readonly url: string;
  /** Ends it at once, without sending anything more to its standbys. */
  crash(): Promise<void>;
  /** Starts it again after a crash. */
  restart(): Promise<void>;
}

/** An address that leads to another port, like a virtual IP address or a DNS name. */
export interface Forwarder {
  readonly port: number;
  /** New connections go to this port from now on. Existing ones stay. */
  leadTo(port: number): void;
  /** Breaks all connections and accepts no more. */
  cut(): void;
}

export const urlAt = (port: number, user = "rotunda"): string => `postgres://${user}@127.0.0.1:${port}/postgres`;

/** The PostgreSQL servers of one test, and what stands around them. `close()` ends everything. */
export class OwnServers {
  private readonly afterwards: (() => unknown)[] = [];
  private programs = 0;

  private constructor(
    readonly folder: string,
    private readonly runAs: RunAs,
  ) {}

  /** Creates an empty cluster. Each server starts on a copy of it, so any of them can be the standby of another. */
  static async create(): Promise<OwnServers> {
    const folder = mkdtempSync(join(tmpdir(), "rotunda-own-postgres-"));
    const servers = new OwnServers(folder, await chooseRunAs(await locateBinaries(), folder));
    const options = ["--username=rotunda", "--auth=trust", "--encoding=UTF8", "--locale=C", "--no-sync"];
    const initdb = servers.run(
      servers.program("initdb"),
      `--pgdata=${join(folder, "empty")}`,
      "--wal-segsize=1",
      ...options,
    );
    const { code, lastLines } = await initdb.exited;
    if (code !== 0) throw new Error(lastLines);
    return servers;
  }

  /** With `primaryPort`, it is an asynchronous standby. `access` replaces pg_hba.conf. */
  async startPostgres(
    options: { primaryPort?: number; settings?: string[]; access?: string } = {},
  ): Promise<OwnPostgres> {
    const { primaryPort, settings = [], access } = options;
    const port = await freePort();
    const data = join(this.folder, String(port));
    execFileSync("cp", ["-a", join(this.folder, "empty"), data]);
    const fixed = ["listen_addresses='127.0.0.1'", "unix_socket_directories=''", "fsync=off", "wal_keep_size=256MB"];
    const primary = primaryPort
      ? [`primary_conninfo='${urlAt(primaryPort)}'`, "wal_retrieve_retry_interval=100ms"]
      : [];
    appendFileSync(join(data, "postgresql.conf"), [...fixed, `port=${port}`, ...primary, ...settings, ""].join("\n"));
    if (primaryPort) this.write(`${port}/standby.signal`, "");
    if (access) this.write(`${port}/pg_hba.conf`, access);
    let exited: Promise<unknown>;
    const pidFile = (): string => readFileSync(join(data, "postmaster.pid"), "utf8");
    const isReady = (): Promise<boolean> => Promise.resolve().then(() => /^ready/m.test(pidFile()));
    const restart = async (): Promise<void> => {
      ({ exited } = this.run(this.program("postgres"), "-D", data));
      await eventually(() => isReady().catch(() => false), 60_000, "the start of PostgreSQL");
    };
    await restart();
    const crash = async (): Promise<void> => {
      process.kill(Number(pidFile().split("\n")[0]), "SIGQUIT");
      await exited;
    };
    return { port, url: urlAt(port), crash, restart };
  }

  /** Starts a node of Rotunda. All nodes share their keys. */
  async startNode(databaseUrl: string, environment: Record<string, string> = {}): Promise<OpenServer> {
    const settings = { DATABASE_URL: databaseUrl, KEY_DIR: join(this.folder, "keys"), DATABASE_POOL: "8" };
    const node = await openServer({ ...settings, ...environment });
    node.sql = (text, values) => sql(databaseUrl, text, values);
    this.afterwards.push(() => node.close());
    return node;
  }

  async forward(firstPort: number): Promise<Forwarder> {
    let target = firstPort;
    const sockets = new Set<Socket>();
    const server = createServer({ noDelay: true }, (client) => {
      const upstream = connect({ port: target, host: "127.0.0.1", noDelay: true });
      for (const [from, to] of [
        [client, upstream],
        [upstream, client],
      ] as const) {
        sockets.add(from);
        from
          .on("error", () => to.destroy())
          .on("close", () => sockets.delete(from))
          .pipe(to);
      }
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const cut = (): void => {
      server.close();
      for (const socket of sockets) socket.destroy();
    };
    this.afterwards.push(cut);
    return { port: (server.address() as AddressInfo).port, leadTo: (port) => void (target = port), cut };
  }

  /** Starts a program as the user of PostgreSQL. It ends with the test's process at the latest. */
  run(...command: string[]): GuardedProcess {
    const lockFile = join(this.folder, `${(this.programs += 1)}.lock`);
    const running = startGuarded({ command: [...this.runAs.prefix, ...command], lockFile, uid: this.runAs.uid });
    this.afterwards.push(() => (running.end(), running.exited));
    return running;
  }

  /** Writes a file that only the user of PostgreSQL can read, and returns its path. */
  write(name: string, content: string | Buffer): string {
    const path = join(this.folder, name);
    writeFileSync(path, content, { mode: 0o600 });
    chownSync(path, this.runAs.owner, -1);
    return path;
  }

  async close(): Promise<void> {
    for (const step of this.afterwards.splice(0).reverse()) await step();
    rmSync(this.folder, { recursive: true, force: true });
  }

  private program(name: string): string {
    return join(this.runAs.binaries.directory, "bin", name);
  }
}

/** Uses a new connection each time, because failovers end connections. */
export async function sql<Row = any>(url: string, text: string, values: readonly unknown[] = []): Promise<Row[]> {
  const client = new pg.Client({ connectionString: url }).on("error", () => undefined);
  await client.connect();
  try {
    return (await client.query(text, [...values])).rows as Row[];
  } finally {
    await client.end();
  }
}
