import { connect, createServer, type AddressInfo, type Socket } from "node:net";
import { random } from "./seed.js";

/** A proxy for Redis that drops some events on their way to Redis and delivers others twice. */
export interface ChaosRedis {
  readonly url: string;
  readonly counts: { sent: number; dropped: number; duplicated: number };
  close(): Promise<void>;
}

interface Command {
  readonly parts: Buffer[];
  readonly end: number;
}

/**
 * Starts a proxy between nodes and Redis, which reads the commands (RESP arrays of strings). It replaces 30 % of the
 * XADDs of events by an ECHO of their id, which is the response that the writer expects. In 20 % of the XREADs it
 * requests the last entry of a stream again.
 */
export async function startChaosRedis(redisUrl: string): Promise<ChaosRedis> {
  const target = new URL(redisUrl);
  const counts = { sent: 0, dropped: 0, duplicated: 0 };
  const open = new Set<Socket>();
  const server = createServer((client) => {
    const redis = connect(Number(target.port || 6379), target.hostname);
    for (const [socket, other] of [[client, redis] as const, [redis, client] as const]) {
      open.add(socket);
      socket.setNoDelay(true);
      socket.on("error", () => undefined);
      socket.on("close", () => (open.delete(socket), other.destroy()));
    }
    redis.pipe(client);
    let waiting: Buffer = Buffer.alloc(0);
    client.on("data", (chunk: Buffer) => {
      waiting = Buffer.concat([waiting, chunk]);
      let from = 0;
      for (let next = commandAt(waiting, 0); next; next = commandAt(waiting, from)) {
        redis.write(replacement(next.parts, counts) ?? waiting.subarray(from, next.end));
        from = next.end;
      }
      waiting = waiting.subarray(from);
    });
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const url = new URL(redisUrl);
  url.hostname = "127.0.0.1";
  url.port = String((server.address() as AddressInfo).port);
  const close = async (): Promise<void> => {
    for (const socket of open) socket.destroy();
    await new Promise((resolve) => server.close(resolve));
  };
  return { url: url.href, counts, close };
}

/** Returns the command to send to Redis instead; null to send the original command. */
function replacement(parts: readonly Buffer[], counts: ChaosRedis["counts"]): Buffer | null {
  const texts = parts.map(String);
  const name = texts[0]!.toUpperCase();
  if (name === "XADD" && !texts[1]!.includes(":wake:")) {
    counts.sent += 1;
    if (!random.maybe(0.3)) return null;
    counts.dropped += 1;
    return command(["ECHO", texts[5]!]);
  }
  if (name !== "XREAD" || !random.maybe(0.2)) return null;
  const keys = texts.slice(texts.indexOf("STREAMS") + 1);
  const count = keys.length / 2;
  const place = random.int(0, count - 1);
  const seq = Number(/^([1-9]\d*)-0$/.exec(keys[count + place]!)?.[1] ?? 0);
  if (seq === 0 || keys[place]!.includes(":wake:")) return null;
  counts.duplicated += 1;
  keys[count + place] = `${seq - 1}-0`;
  return command([...texts.slice(0, texts.indexOf("STREAMS") + 1), ...keys]);
}

function command(parts: readonly string[]): Buffer {
  return Buffer.from(
    `*${parts.length}\r\n${parts.map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`).join("")}`,
  );
}

/** Returns the command that begins at this position; null while it has not arrived completely. */
function commandAt(bytes: Buffer, start: number): Command | null {
  const parts: Buffer[] = [];
  const head = lineAt(bytes, start);
  if (!head) return null;
  let from = head.end;
  for (let left = Number(head.text.slice(1)); left > 0; left -= 1) {
    const size = lineAt(bytes, from);
    const end = size && size.end + Number(size.text.slice(1));
    if (!end || bytes.length < end + 2) return null;
    parts.push(bytes.subarray(size.end, end));
    from = end + 2;
  }
  return { parts, end: from };
}

function lineAt(bytes: Buffer, start: number): { text: string; end: number } | null {
  const end = bytes.indexOf("\r\n", start);
  return end < 0 ? null : { text: bytes.toString("latin1", start, end), end: end + 2 };
}
