import { createServer, connect, type Socket } from "node:net";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { random } from "../support/seed.js";

/** A TCP proxy between browsers and a server, which simulates the Wi-Fi of a conference hall. */
export interface Network {
  /** http://127.0.0.1:port */
  readonly origin: string;
  /** Changes the port of the server, for example after a restart. */
  setTarget(port: number): void;
  /** Resets all open connections. New ones are accepted. */
  cut(): void;
  /** Delays all data in both directions, without closing connections, until `restore` is called. */
  stall(): void;
  /** Resets all open connections and rejects new ones until `restore` is called. */
  disconnect(): void;
  /** Blocks new WebSockets until `restore` is called: resets them, removes their upgrade, or never answers. */
  blockWebSockets(how: "refuse" | "strip" | "hang"): void;
  /** Delays everything that the server sends on new streams of server-sent events, like a proxy that buffers. */
  holdStreams(): void;
  /** Delays each piece of data by as many milliseconds as the function returns, in place of `NETWORK_DELAY`. */
  setDelay(next: () => number): void;
  /** Shows the function what clients send. If it returns true, that connection stays open and never answers again. */
  loseAnswers(isLost: (sent: string) => boolean): void;
  restore(): void;
  close(): Promise<void>;
}

const UPGRADE = /^upgrade: websocket\r\n/im;
/** The longest random delay, in milliseconds. It reveals tests that do not wait for what they need. */
const MAX_DELAY = Number(process.env["NETWORK_DELAY"] ?? 0);

export async function openNetwork(serverPort: number): Promise<Network> {
  let port = serverPort;
  let isPulled = false;
  let isStalled = false;
  let blocking: string | null = null;
  let holdsStreams = false;
  let nextDelay = (): number => (MAX_DELAY > 0 && random.maybe(0.05) ? random.next() * MAX_DELAY : 0);
  let isLost = (_sent: string): boolean => false;
  const pairs = new Set<readonly [Socket, Socket]>();
  const server = createServer((near) => {
    if (isPulled) {
      near.destroy();
      return;
    }
    const far = connect(port, "127.0.0.1");
    const pair = [near, far] as const;
    pairs.add(pair);
    const end = (): void => {
      pairs.delete(pair);
      for (const socket of pair) socket.destroy();
    };
    const [toFar, toNear] = [withDelays(() => nextDelay()), withDelays(() => nextDelay())];
    let isMute = false;
    for (const socket of pair) socket.setNoDelay(true).on("error", end);
    near.on("close", () => toFar(end));
    far.on("close", () => isMute || toNear(end));
    near.on("data", (chunk) => {
      isMute ||= isLost(chunk.toString());
      if (holdsStreams && chunk.includes("subscription")) far.pause();
      if (!blocking || !UPGRADE.test(chunk.toString())) toFar(() => far.write(chunk));
      else if (blocking === "strip") far.write(chunk.toString().replace(UPGRADE, ""));
      else if (blocking === "refuse") end();
    });
    far.on("data", (chunk) => isMute || toNear(() => near.write(chunk)));
    if (isStalled) for (const socket of pair) socket.pause();
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const all = (): Socket[] => [...pairs].flat();
  const cut = (): void => all().forEach((socket) => socket.destroyed || socket.resetAndDestroy());
  return {
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    setTarget: (next) => void (port = next),
    cut,
    stall: () => {
      isStalled = true;
      all().forEach((socket) => socket.pause());
    },
    disconnect: () => {
      isPulled = true;
      cut();
    },
    blockWebSockets: (how) => void (blocking = how),
    holdStreams: () => void (holdsStreams = true),
    setDelay: (next) => void (nextDelay = next),
    loseAnswers: (next) => void (isLost = next),
    restore: () => {
      blocking = null;
      isPulled = isStalled = holdsStreams = false;
      all().forEach((socket) => socket.resume());
    },
    close: async () => {
      cut();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

/** Returns a function that runs steps in their order, each after its delay. */
function withDelays(nextDelay: () => number): (step: () => unknown) => void {
  let last: Promise<unknown> | undefined;
  return (step) => {
    const delay = nextDelay();
    if (delay === 0 && !last) return void step();
    last = Promise.all([last, delay > 0 && sleep(delay)]).then(step);
  };
}
