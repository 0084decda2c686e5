/** A TCP proxy in front of PostgreSQL that delays both directions and counts round trips. */
import { once } from "node:events";
import { type AddressInfo, connect, createServer, type NetConnectOpts, type Socket } from "node:net";
import { answerCommands, reportReady } from "../bench-server.js";
import { childOptions } from "../settings.js";

export interface ProxyOptions {
  readonly target: NetConnectOpts;
  /** Milliseconds each way. */
  readonly delay: number;
}

/** The answer to any command: the counts since the last one. */
export interface RoundTrips {
  all: number;
  ofLongestTransaction: number;
}

/** The message ReadyForQuery outside a transaction. */
const IDLE = Buffer.from("Z\0\0\0\x05I");

const { target, delay } = childOptions<ProxyOptions>();
let counts: RoundTrips = { all: 0, ofLongestTransaction: 0 };

/** A round trip begins when a client sends after PostgreSQL has answered. */
function accept(client: Socket): void {
  const database = connect(target).setNoDelay();
  let isAnswered = true;
  let inTransaction = 0;
  client.on("data", () => {
    if (!isAnswered) return;
    isAnswered = false;
    counts.all += 1;
    counts.ofLongestTransaction = Math.max(counts.ofLongestTransaction, (inTransaction += 1));
  });
  database.on("data", (chunk: Buffer) => {
    isAnswered = true;
    if (chunk.subarray(-IDLE.length).equals(IDLE)) inTransaction = 0;
  });
  forward(client, database);
  forward(database, client);
}

/** Timers of one duration run in the order in which they were set. */
function forward(from: Socket, to: Socket): void {
  const later = (step: () => void): void => (delay === 0 ? step() : void setTimeout(step, delay));
  from.on("data", (chunk: Buffer) => later(() => to.write(chunk)));
  from.on("error", () => undefined).on("close", () => later(() => to.end()));
}

answerCommands(() => {
  const result = counts;
  counts = { all: 0, ofLongestTransaction: 0 };
  return Promise.resolve(result);
});
const server = createServer({ noDelay: true }, accept);
await once(server.listen(0, "127.0.0.1"), "listening");
reportReady((server.address() as AddressInfo).port);
