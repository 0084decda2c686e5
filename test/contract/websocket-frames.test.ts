import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { afterAll, beforeAll, describe, expect, it } from "@jest/globals";
import * as wsModule from "ws";
import { WebSocket, WebSocketServer } from "ws";
import { frames, framesLength, prefixOf } from "../../src/platform/http/frames.js";
import { Socket } from "../../src/platform/http/socket.js";
import { eventually } from "../support/eventually.js";
import fc from "../support/fast-check.js";

/** Creates frames in ws. It is not part of the public types. */
const { Sender } = wsModule as unknown as { Sender: { frame(data: Buffer, options: object): Buffer[] } };
const PLAIN = { fin: true, rsv1: false, opcode: 1, mask: false, readOnly: true };

const message = (id: string, payload: Buffer): Buffer =>
  Buffer.concat([Buffer.from(`{"id":${JSON.stringify(id)},"type":"next","payload":`), payload]);
const byWs = (id: string, payloads: readonly Buffer[]): Buffer =>
  Buffer.concat(payloads.flatMap((payload) => Sender.frame(message(id, payload), PLAIN)));

describe("our WebSocket frames", () => {
  it("are used with one fixed version of ws", () => {
    const manifest = JSON.parse(readFileSync("package.json", "utf8")) as { dependencies: { ws: string } };
    expect(manifest.dependencies.ws).toMatch(/^\d+\.\d+\.\d+$/);
  });

  it("have the same bytes as those of ws for any ids and payloads", async () => {
    // The header changes at some of these lengths, and larger payloads are not copied.
    const length = fc.oneof(
      fc.integer({ min: 0, max: 300 }),
      fc.integer({ min: 2_000, max: 2_100 }),
      fc.integer({ min: 65_400, max: 65_600 }),
    );
    const payloads = fc.array(
      length.map((size) => Buffer.alloc(size, "é")),
      { minLength: 1, maxLength: 5 },
    );
    await fc.assert(
      fc.property(fc.string({ maxLength: 80 }), payloads, (id, some) => {
        const own = Buffer.concat(frames(prefixOf(id), some));
        expect(own.equals(byWs(id, some))).toBe(true);
        expect(framesLength(prefixOf(id), some)).toBe(own.length);
      }),
      { numRuns: 300 },
    );
  });

  it("are reused for clients that use the same operation id", () => {
    const payloads = [Buffer.from("{}}")];
    expect(frames(prefixOf("1"), payloads)[0]).toBe(frames(prefixOf("1"), payloads)[0]);
    expect(frames(prefixOf("2"), payloads)[0]).not.toBe(frames(prefixOf("1"), payloads)[0]);
    expect(Buffer.concat(frames(prefixOf("2"), payloads)).equals(byWs("2", payloads))).toBe(true);
  });
});

describe("a connection with frames of ws and our own frames", () => {
  const http = createServer();
  const wss = new WebSocketServer({ noServer: true, perMessageDeflate: false });
  const accepted: { ws: WebSocket; connection: Duplex }[] = [];
  beforeAll(async () => {
    http.on("upgrade", (request, connection, head) =>
      wss.handleUpgrade(request, connection, head, (ws) => accepted.push({ ws, connection })),
    );
    await new Promise<void>((resolve) => http.listen(0, "127.0.0.1", resolve));
  });
  afterAll(async () => {
    for (const { ws } of accepted) ws.terminate();
    await new Promise((resolve) => http.close(resolve));
  });

  async function pair(): Promise<{
    ws: WebSocket;
    connection: Duplex;
    socket: Socket;
    received: string[];
    client: WebSocket;
  }> {
    const client = new WebSocket(`ws://127.0.0.1:${(http.address() as AddressInfo).port}`);
    const received: string[] = [];
    client.on("message", (data) => received.push(String(data as Buffer)));
    await new Promise((resolve) => client.once("open", resolve));
    const { ws, connection } = accepted.at(-1)!;
    return { ws, connection, socket: new Socket(ws, connection, "test", () => undefined), received, client };
  }

  it("has the internal state of ws that this code reads", async () => {
    const { ws, client } = await pair();
    expect(ws).toMatchObject({ _sender: { _state: 0, _queue: [] } });
    client.terminate();
  });

  it("keeps the order of all frames, also with back pressure", async () => {
    const { socket, received, client } = await pair();
    const prefix = prefixOf("op");
    const expected: string[] = [];
    for (let n = 0; n < 400; n += 1) {
      const payload = Buffer.from(`{"n":${n},"x":"${"y".repeat((n % 7) * 1_500)}"}}`);
      expected.push(message("op", payload).toString());
      if (n % 3 === 0) void socket.adapter.send(expected.at(-1)!);
      else socket.writeFrames(prefix, [payload], framesLength(prefix, [payload]));
    }
    await eventually(() => received.length === 400);
    expect(received).toEqual(expected);
    client.terminate();
  });

  it("uses the public `send` if the internals of ws are different", async () => {
    const { ws, connection, received, client } = await pair();
    let sends = 0;
    const send = ws.send.bind(ws) as (data: string) => void;
    ws.send = ((data: string) => ((sends += 1), send(data))) as typeof ws.send;
    const inside = ws as unknown as { _sender: object };
    const original = inside._sender;
    // If the sender of ws has no such state, frames must not be written directly.
    inside._sender = new Proxy(original, {
      get: (target, name) => (name === "_queue" ? undefined : Reflect.get(target, name)),
    });
    const socket = new Socket(ws, connection, "test", () => undefined);
    socket.writeFrames(prefixOf("a"), [Buffer.from("{}}"), Buffer.from("[]}")], 100);
    await eventually(() => received.length === 2);
    expect(sends).toBe(2);
    expect(received).toEqual(['{"id":"a","type":"next","payload":{}}', '{"id":"a","type":"next","payload":[]}']);
    inside._sender = original;
    client.terminate();
  });
});
