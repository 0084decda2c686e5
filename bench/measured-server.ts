import { setTimeout as sleep } from "node:timers/promises";
import { FIRST_SEQ, frameBytes, makeEvent, messageOf } from "./events.js";
import type { ArrivalTimes, Emitted, ServerCommand, SinkCommand, SinkCounts, Usage } from "./messages.js";
import { Child, ChildEnded } from "./processes.js";
import { logProgress } from "./scenario.js";

/** A server of the live scenarios. */
export interface ServerDefinition {
  /** The value for the option `--servers`. */
  readonly key: string;
  readonly name: string;
  /** A file in dist/bench/servers/. */
  readonly file: string;
  readonly path: string;
  readonly options?: object;
}

const RAW: ServerDefinition = { key: "raw", name: "raw ws", file: "raw-ws.js", path: "/" };
export const SERVERS = {
  raw: RAW,
  corked: { ...RAW, key: "corked", name: "raw ws, corked", options: { corked: true } },
  stock: { key: "stock", name: "graphql-ws + PubSub", file: "stock.js", path: "/graphql" },
  mercurius: { key: "mercurius", name: "Mercurius", file: "mercurius.js", path: "/graphql" },
  rotunda: { key: "rotunda", name: "Rotunda", file: "rotunda.js", path: "/graphql" },
} as const satisfies Record<string, ServerDefinition>;

/** A running server and its client sockets, which belong to the sink process. */
export class MeasuredServer {
  /** The number of events that every connected socket should have received. */
  emittedCount = 0;

  private constructor(
    readonly definition: ServerDefinition,
    readonly process: Child,
    private readonly sink: Child,
  ) {}

  static async open(definition: ServerDefinition, sink: Child, options: object = {}): Promise<MeasuredServer> {
    const server = await Child.start(`servers/${definition.file}`, { ...definition.options, ...options });
    return new MeasuredServer(definition, server, sink);
  }

  /** Opens `count` more sockets with a subscription each, and waits until the server is idle again. */
  async connect(count: number): Promise<void> {
    await this.sendToSink({ do: "connect", port: this.process.port, path: this.definition.path, count });
    await this.waitUntilIdle();
  }

  emit(count: number, text?: number): Promise<Emitted> {
    this.emittedCount += count;
    return this.sendToServer({ do: "emit", count, ...(text === undefined ? {} : { text }) });
  }

  /** Waits until every socket has received all events. Rejects if the server ends meanwhile. */
  waitForDelivery(milliseconds = 30_000): Promise<ArrivalTimes> {
    const delivered = this.sendToSink<ArrivalTimes>({ do: "await", event: this.emittedCount }, milliseconds);
    delivered.catch(() => undefined); // If the server ends first, the later time-out must not be an unhandled rejection.
    return Promise.race([delivered, this.process.whenEnded.then((reason) => Promise.reject(new ChildEnded(reason)))]);
  }

  /** Sends `count` events at once and waits for their delivery. */
  async tick(count: number, text?: number): Promise<void> {
    await this.emit(count, text);
    await this.waitForDelivery();
  }

  usage(gc = false): Promise<Usage> {
    return this.sendToServer({ do: "usage", gc });
  }

  sendToServer<T>(command: ServerCommand): Promise<T> {
    return this.process.send<T>(command);
  }

  sendToSink<T>(command: SinkCommand, milliseconds = 60_000): Promise<T> {
    return this.sink.send<T>(command, milliseconds);
  }

  /** Returns the counts of the sink. Throws if a socket was closed, or if one has not received exactly all events. */
  async checkCounts(): Promise<SinkCounts> {
    const counts = await this.sendToSink<SinkCounts>({ do: "counts" });
    const { fewestFrames, mostFrames, pausedFrames, closeReasons } = counts;
    const { name } = this.definition;
    if (closeReasons.length > 0)
      throw new Error(`${name}: ${closeReasons.length} sockets were closed: ${closeReasons[0]}`);
    if (mostFrames !== this.emittedCount || (pausedFrames.length === 0 && fewestFrames !== this.emittedCount)) {
      const fewest = Math.min(...pausedFrames, fewestFrames);
      throw new Error(`${name}: sent ${this.emittedCount} events, but sockets received ${fewest} to ${mostFrames}`);
    }
    return counts;
  }

  async close(): Promise<void> {
    await this.sendToSink({ do: "disconnect" });
    await this.sendToServer({ do: "close" }).catch(() => undefined); // The process may have ended already.
    await this.process.stop();
  }

  /** Waits until the server has used little CPU time twice in a row, for at most ten seconds. */
  async waitUntilIdle(): Promise<void> {
    let before = await this.usage();
    for (let idleChecks = 0, check = 0; idleChecks < 2 && check < 100; check += 1) {
      await sleep(100);
      const now = await this.usage();
      idleChecks = now.user + now.system - before.user - before.system < 5_000 ? idleChecks + 1 : 0;
      before = now;
    }
  }
}

let measuredFrameBytes: Promise<number> | undefined;

/**
 * Returns the size of Rotunda's frames, so that the simple loops can send as many bytes. If Rotunda cannot be measured,
 * the size is calculated.
 */
export async function measureRotundaFrameBytes(sink: Child): Promise<number> {
  try {
    return await (measuredFrameBytes ??= readFrameBytes(sink));
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    logProgress(`The size of Rotunda's frames is calculated, not measured: ${reason}`);
    return frameBytes(messageOf(makeEvent(FIRST_SEQ)));
  }
}

async function readFrameBytes(sink: Child): Promise<number> {
  const server = await MeasuredServer.open(SERVERS.rotunda, sink);
  try {
    await server.connect(1);
    await server.tick(1); // The first event is shorter, because it has no previous cursor.
    const { bytes } = await server.checkCounts();
    await server.tick(1);
    return (await server.checkCounts()).bytes - bytes;
  } finally {
    await server.close();
  }
}
