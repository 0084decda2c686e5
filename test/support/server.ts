import { createPrivateKey, createPublicKey, type KeyObject, randomBytes } from "node:crypto";
import { closeSync, fstatSync, openSync, readFileSync, readSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll } from "@jest/globals";
import pg from "pg";
import { Client } from "./client.js";
import { type Connection, startTestServer } from "./start-test-server.mjs";

/**
 * A running server as its clients see it, and its database for everything that the API does not show or cannot cause.
 */
export interface TestServer {
  /** http://127.0.0.1:port/graphql */
  readonly url: string;
  readonly databaseUrl: string;
  /** The directory with the server's keys. */
  readonly keyDir: string;
  /** The folder with the keys of its open secret ballots. */
  readonly ballotKeyDir: string;
  /**
   * What the server has logged since this file began, as JSON lines. For a server that belongs to this file,
   * everything.
   */
  readonly logged: readonly string[];
  client(token?: string): Client;
  /** Returns a client that signed in with this access code. */
  signIn(accessCode: string): Promise<Client>;
  /** Returns a client of a server administrator, who may import conferences. */
  administrator(): Promise<Client>;
  /** Runs one statement on the test's own connection and returns its rows. */
  sql<Row = any>(text: string, values?: readonly unknown[]): Promise<Row[]>;
  /**
   * Moves the database's clock forward, so that a deadline passes without waiting. The clock is reset after the tests
   * of the file.
   */
  advanceClock(seconds: number): Promise<void>;
}

/**
 * Gives the tests of a file a server. Without arguments it is the one that this Jest worker shares between files. With variables
 * as for `npm start`, or with intervals in milliseconds (see `Intervals` in src/server/app.ts), it is a new one for this file.
 * Call it outside of tests; its properties can be read inside of them.
 */
export function useServer(environment?: Record<string, string>, intervals?: Record<string, number>): TestServer {
  let server: OpenServer;
  beforeAll(async () => {
    server = environment || intervals ? await openServer(environment, intervals) : new OpenServer(sharedServer());
  }, 60_000);
  afterAll(() => server?.close());
  return {
    get url() {
      return server.url;
    },
    get databaseUrl() {
      return server.databaseUrl;
    },
    get keyDir() {
      return server.keyDir;
    },
    get ballotKeyDir() {
      return server.ballotKeyDir;
    },
    get logged() {
      return server.logged;
    },
    client: (token) => server.client(token),
    signIn: (accessCode) => server.signIn(accessCode),
    administrator: () => server.administrator(),
    sql: (text, values) => server.sql(text, values),
    advanceClock: (seconds) => server.advanceClock(seconds),
  };
}

/** Starts a new server for a file that cannot use `useServer()`. Close it after the tests. */
export async function openServer(
  environment: Record<string, string> = {},
  intervals?: Record<string, number>,
): Promise<OpenServer> {
  const { connection, stop } = await startTestServer(environment, intervals);
  return new OpenServer(connection, stop);
}

/** Returns the key that verifies what the server signs: access tokens, receipts and heads of the audit trail. */
export function publicKeyOf(server: TestServer): KeyObject {
  return createPublicKey(signingKeyOf(server));
}

/** Returns the server's private signing key, for tests that forge tokens. */
export function signingKeyOf(server: TestServer): KeyObject {
  return createPrivateKey(readFileSync(join(server.keyDir, "signing-key.pem")));
}

function sharedServer(): Connection {
  const servers = JSON.parse(process.env["ROTUNDA_TEST_SERVERS"]!) as Connection[];
  return servers[Number(process.env["JEST_WORKER_ID"]) - 1]!;
}

/** The access of one test file to a server. `close()` stops the server if it belongs to this file. */
export class OpenServer implements TestServer {
  readonly url: string;
  readonly databaseUrl: string;
  readonly keyDir: string;
  readonly ballotKeyDir: string;
  /** Failed sign-ins are counted per client address, so each file has its own address. The demo refuses that header. */
  private readonly address: string | undefined;
  private readonly logStart: number;
  private readonly clients: Client[] = [];
  private database: pg.Client | undefined;
  private hasMovedClock = false;

  constructor(
    private readonly connection: Connection,
    private readonly stop?: () => Promise<void>,
  ) {
    this.url = connection.url;
    this.databaseUrl = connection.databaseUrl;
    this.keyDir = connection.keyDir;
    this.ballotKeyDir = connection.ballotKeyDir;
    this.address = connection.trustsProxy ? `10.${randomBytes(3).join(".")}` : undefined;
    this.logStart = stop ? 0 : statSync(connection.logFile).size;
  }

  get logged(): string[] {
    // A shared server has logged every request of the earlier files, so only the end is read.
    const file = openSync(this.connection.logFile, "r");
    const end = Buffer.alloc(fstatSync(file).size - this.logStart);
    const text = end.toString("utf8", 0, readSync(file, end, { position: this.logStart }));
    closeSync(file);
    return text.split("\n").filter((line) => line !== "");
  }

  client(token?: string): Client {
    const client = new Client(this.url, token, this.address);
    this.clients.push(client);
    return client;
  }

  signIn(accessCode: string): Promise<Client> {
    return this.client().signIn(accessCode);
  }

  /** The access code of an administrator of the server. */
  get adminCode(): string {
    return this.connection.adminCode;
  }

  administrator(): Promise<Client> {
    return this.signIn(this.adminCode);
  }

  async sql<Row = any>(text: string, values: readonly unknown[] = []): Promise<Row[]> {
    if (!this.database) {
      this.database = new pg.Client({ connectionString: this.databaseUrl });
      await this.database.connect();
    }
    return (await this.database.query(text, [...values])).rows as Row[];
  }

  async advanceClock(seconds: number): Promise<void> {
    this.hasMovedClock = true;
    await this.sql("UPDATE test_clock.state SET ahead = ahead + make_interval(secs => $1)", [seconds]);
  }

  async close(): Promise<void> {
    if (this.hasMovedClock) await this.sql("UPDATE test_clock.state SET ahead = '0'");
    for (const client of this.clients) await client.close();
    await this.database?.end();
    await this.stop?.();
  }
}
