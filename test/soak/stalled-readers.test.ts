// Covers: event-log/
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import { WebSocket } from "ws";
import { Client } from "../support/client.js";
import { createTestDatabase, type TestDatabase } from "../support/database.mjs";
import { eventually } from "../support/eventually.js";
import { REPORT_MEMORY } from "../support/report-memory.mjs";
import { freePort, type ServerProcess, startServer } from "../support/server-process.js";

const FEED = `subscription F($id: ID!, $after: String) { roundTableEvents(roundTableId: $id, after: $after) { seq cursor ... on CommentPostedEvent { comment { body } } } }`;
const COMMENTS = 2_000;
const BODY = "x".repeat(4_900);

describe("a client that stops reading", () => {
  const directory = mkdtempSync(join(tmpdir(), "rotunda-stalled-"));
  let database: TestDatabase;
  let server: ServerProcess;
  beforeAll(async () => {
    database = await createTestDatabase();
    server = await startServer({
      DATABASE_URL: database.url,
      DATA_DIR: directory,
      DEMO: "on",
      NODE_OPTIONS: REPORT_MEMORY,
      PORT: String(await freePort()),
    });
  });
  afterAll(async () => {
    server.signal("SIGTERM");
    await server.exited;
    await database.drop();
    rmSync(directory, { recursive: true, force: true });
  });

  async function megabytesInUse(): Promise<number> {
    const reports = () => server.output().match(/(?<=^bytes in use: )\d+(?=\n)/gm) ?? [];
    const { length } = reports();
    server.signal("SIGUSR2");
    await eventually(() => reports().length > length, 30_000, "the report");
    return Number(reports()[length]) / 1e6;
  }
  const signIn = async (code: string): Promise<Client> =>
    new Client(server.url, await new Client(server.url).accessToken(code));

  it("does not fill the server's memory or delay others, is disconnected after 30 s, and gets all events when it resumes", async () => {
    const chair = await signIn("demo-facilitator-europe");
    const tableId = (await chair.run("Me")).data.viewer.facilitatedRoundTables[0].id as string;
    await chair.execute("OpenRoundTable", { roundTableId: tableId });
    const roundTable = (await chair.run("Room", { roundTableId: tableId })).data.roundTable;
    const recommendationId = roundTable.agendaItems.flatMap((item: any) => item.recommendations)[0].id as string;

    const token = (await signIn("demo-delegate-fr")).token!;
    const stalled = new RawReader(server.url, token, tableId, roundTable.liveCursor as string);
    await stalled.subscribed;
    const other = (await signIn("demo-delegate-de")).subscribe(FEED, { id: tableId, after: roundTable.liveCursor });
    stalled.pause();
    const authors = await Promise.all(
      ["es", "it", "pt", "be", "nl", "at"].map((country) => signIn(`demo-delegate-${country}`)),
    );
    let posted = 0;
    const postUpTo = async (count: number): Promise<number> => {
      await Promise.all(
        authors.map(async (author) => {
          while (posted < count) {
            posted += 1;
            await author.execute("PostComment", { recommendationId, body: BODY });
          }
        }),
      );
      await other.until(count, 30_000);
      return megabytesInUse();
    };
    // Memory grows during the first half, because of caches and the JIT compiler. After that it must stay constant.
    const before = await postUpTo(COMMENTS / 2);
    const after = await postUpTo(COMMENTS);
    expect(other.messages.at(-1).data.roundTableEvents.seq).toBeGreaterThan(COMMENTS);
    // The second half is 5 MB of text per client. If it were queued, the memory would grow by that.
    expect(after - before).toBeLessThan(4);
    await sleep(36_000);
    const firstPart = await stalled.resumeReading();
    expect(firstPart.length).toBeLessThan(COMMENTS);
    expect([1006, 1013]).toContain(stalled.closeCode);
    const rest = new RawReader(server.url, token, tableId, firstPart.at(-1)!.cursor);
    await rest.reach(COMMENTS - firstPart.length);
    expect([...firstPart, ...rest.events].map((event) => event.seq)).toEqual(
      Array.from({ length: COMMENTS }, (_, index) => firstPart[0]!.seq + index),
    );
    rest.close();
  });
});

interface ReceivedEvent {
  readonly seq: number;
  readonly cursor: string;
}

/** A client without graphql-ws that can stop reading from its TCP connection. */
class RawReader {
  readonly events: ReceivedEvent[] = [];
  readonly subscribed: Promise<void>;
  closeCode: number | null = null;
  private readonly ws: WebSocket;
  private readonly closed: Promise<void>;

  constructor(url: string, token: string, tableId: string, after: string) {
    this.ws = new WebSocket(url.replace(/^http/, "ws"), "graphql-transport-ws");
    this.closed = new Promise((resolve) =>
      this.ws.once("close", (code) => {
        this.closeCode = code;
        resolve();
      }),
    );
    this.ws.on("error", () => undefined);
    this.subscribed = new Promise((resolve) => {
      this.ws.once("open", () =>
        this.ws.send(JSON.stringify({ type: "connection_init", payload: { authorization: `Bearer ${token}` } })),
      );
      this.ws.on("message", (data) => {
        const message = JSON.parse(String(data)) as any;
        if (message.type === "connection_ack") {
          this.ws.send(
            JSON.stringify({ id: "1", type: "subscribe", payload: { query: FEED, variables: { id: tableId, after } } }),
          );
          setTimeout(resolve, 300);
        } else if (message.type === "next") this.events.push(message.payload.data.roundTableEvents as ReceivedEvent);
      });
    });
  }

  pause(): void {
    this.ws.pause();
  }

  /** Reads the remaining data until the connection has closed, and returns all received events. */
  async resumeReading(): Promise<ReceivedEvent[]> {
    this.ws.resume();
    await this.closed;
    return this.events;
  }

  async reach(count: number): Promise<void> {
    for (let turn = 0; this.events.length < count; turn += 1) {
      if (turn > 600) throw new Error(`Only ${this.events.length} of ${count} events arrived.`);
      await sleep(50);
    }
  }

  close(): void {
    this.ws.close();
  }
}
