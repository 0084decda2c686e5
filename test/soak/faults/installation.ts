import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "@jest/globals";
import pg from "pg";
import { dataSourceOptions } from "../../../src/server/data-source.js";
import { migrate } from "../../../src/platform/database/migrate.js";
import { packageRoot } from "../../../src/platform/package-root.js";
import { Client } from "../../support/client.js";
import { runCommand } from "../../support/command.js";
import { eventually } from "../../support/eventually.js";
import { CLOCK } from "../../support/movable-clock.mjs";
import type { TestServer } from "../../support/server.js";
import { freePort } from "../../support/server-process.js";
import { waitForCompleteTrail } from "../../support/verified-trail.js";
import { WEBHOOKS_ON } from "../../support/webhooks.js";

/** A server process, started from dist/ as in production. */
export interface ServerNode {
  readonly url: string;
  readonly process: ChildProcess;
  /** Returns what the server has printed so far. */
  output(): string;
  /** Returns the status code and the status of /readyz, such as "200 ok". */
  readiness(): Promise<string>;
  /** Sets the clock of this process. */
  setClock(secondsAhead: number): Promise<void>;
}

/** Servers on one database and one key directory. Requests go to the first one. */
export class Installation implements TestServer {
  readonly nodes: ServerNode[] = [];
  readonly keyDir: string;
  private readonly directory = mkdtempSync(join(tmpdir(), "rotunda-faults-"));
  private readonly children: ChildProcess[] = [];
  private readonly clients: Client[] = [];
  private adminCode: string | undefined;

  constructor(
    readonly databaseUrl: string,
    keyDir?: string,
  ) {
    this.keyDir = keyDir ?? join(this.directory, "keys");
  }

  get url(): string {
    return this.nodes[0]!.url;
  }

  get logged(): string[] {
    return this.nodes.flatMap((node) => node.output().split("\n"));
  }

  /** Creates the tables with a clock that `advanceClock` can move. Call it before the first server starts. */
  async makeClockMovable(): Promise<void> {
    await migrate(dataSourceOptions(this.databaseUrl));
    await this.sql(`${CLOCK} ALTER DATABASE postgres SET search_path = public, pg_catalog`);
  }

  /** Starts another server, which writes stdout and stderr to `logFile`. */
  async startNode(logFile?: string): Promise<ServerNode> {
    const port = await freePort();
    const [log, clockFile] = [logFile ?? join(this.directory, `${port}.log`), join(this.directory, `${port}.clock`)];
    const file = openSync(log, "a");
    const settings = {
      DATABASE_URL: this.databaseUrl,
      KEY_DIR: this.keyDir,
      BALLOT_KEY_DIR: join(this.keyDir, "ballots"), // on a disk that can fill up
      DATA_DIR: this.directory,
      PORT: String(port),
    };
    const clock = new URL("shifted-clock.mjs", import.meta.url).href;
    const child = spawn(process.execPath, ["--import", clock, join(packageRoot(), "dist/src/main.js")], {
      env: {
        ...settings,
        ...WEBHOOKS_ON,
        DEMO: "off",
        EVENT_RETENTION_DAYS: "1",
        DRAIN_SECONDS: "0",
        CLOCK_FILE: clockFile,
      },
      stdio: ["ignore", file, file],
    });
    closeSync(file);
    this.children.push(child);
    const node: ServerNode = {
      url: `http://127.0.0.1:${port}/graphql`,
      process: child,
      output: () => readFileSync(log, "utf8"),
      readiness: async () => {
        const response = await fetch(`http://127.0.0.1:${port}/readyz`);
        return `${response.status} ${((await response.json()) as { status: string }).status}`;
      },
      setClock: async (secondsAhead) => {
        writeFileSync(clockFile, String(secondsAhead * 1_000));
        child.kill("SIGUSR2");
        await eventually(() => !existsSync(clockFile));
      },
    };
    await eventually(async () => child.exitCode !== null || node.readiness().then(Boolean, () => false), 120_000);
    if (child.exitCode !== null) throw new Error(`The server ended:\n${node.output()}`);
    this.nodes.push(node);
    return node;
  }

  client(token?: string, url = this.url): Client {
    const client = new Client(url, token);
    this.clients.push(client);
    return client;
  }

  async signIn(accessCode: string): Promise<Client> {
    return this.client(await this.client().accessToken(accessCode));
  }

  async administrator(): Promise<Client> {
    if (!this.adminCode) {
      const { out, err } = await runCommand(this, "admin", ["create-admin", "--name", "Ada"]);
      this.adminCode = /\b[0-9A-Z]{4,}(-[0-9A-Z]{2,}){2,}\b/.exec(out)?.[0];
      if (!this.adminCode) throw new Error(out + err);
    }
    return this.signIn(this.adminCode);
  }

  /** Uses a new connection each time, because faults end connections. */
  async sql<Row = any>(text: string, values: readonly unknown[] = []): Promise<Row[]> {
    const client = new pg.Client({ connectionString: this.databaseUrl }).on("error", () => undefined);
    await client.connect();
    try {
      return (await client.query(text, [...values])).rows as Row[];
    } finally {
      await client.end();
    }
  }

  /** Needs `makeClockMovable`. Negative seconds set the clock back. */
  async advanceClock(seconds: number): Promise<void> {
    await this.sql("UPDATE test_clock.state SET ahead = ahead + make_interval(secs => $1)", [seconds]);
  }

  /** Expects that the commands `recount` and `audit verify` find nothing. Returns the output of `recount`. */
  async expectCleanRecords(conferenceId: string): Promise<string> {
    await waitForCompleteTrail(this, conferenceId);
    const [recount, audit] = await Promise.all([
      runCommand(this, "recount", [conferenceId]),
      runCommand(this, "audit", ["verify", conferenceId]),
    ]);
    for (const { code, out, err } of [recount, audit]) expect(code === 0 ? "clean" : out + err).toBe("clean");
    return recount.out;
  }

  async close(): Promise<void> {
    for (const client of this.clients) await client.close();
    for (const child of this.children) if (child.kill("SIGKILL")) await once(child, "exit");
    rmSync(this.directory, { recursive: true, force: true });
  }
}
