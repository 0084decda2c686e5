import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";
import type { LiveEvent, TopicHead } from "../../src/event-log/live-event.js";
import { InProcessTransport, type Transport } from "../../src/event-log/transport.js";
import { SeededRandom } from "./seeded-random.js";

export interface Chaos {
  /** The same seed makes the same choices. Include `summary()` in the message of a failing test. */
  readonly seed: number;
  /** Shares between 0 and 1. */
  readonly drop?: number;
  readonly duplicate?: number;
  /** The longest delay in milliseconds. Different delays change the order. */
  readonly delay?: number;
}

/**
 * Wraps a transport. Drops, duplicates, delays and reorders the events and hints that this node receives, each
 * separately.
 */
export class ChaosTransport implements Transport {
  readonly counts = { received: 0, dropped: 0, duplicated: 0, delivered: 0 };
  private readonly random: SeededRandom;
  private readonly timers = new Set<NodeJS.Timeout>();

  constructor(
    private readonly inner: Transport,
    private readonly chaos: Chaos,
  ) {
    this.random = new SeededRandom(chaos.seed);
  }

  summary(): string {
    return `seed ${this.chaos.seed}: ${JSON.stringify(this.counts)}`;
  }

  publish(events: readonly LiveEvent[]): void {
    this.inner.publish(events);
  }

  follow(topic: Pick<TopicHead, "topicId" | "epoch" | "head">): void {
    this.inner.follow(topic);
  }

  unfollow(topicId: string): void {
    this.inner.unfollow(topicId);
  }

  onEvents(listener: (events: readonly LiveEvent[]) => void): void {
    this.inner.onEvents((events) => {
      for (const event of events) this.disturb(() => listener([event]));
    });
  }

  onHint(listener: (topicIds: readonly string[]) => void): void {
    this.inner.onHint((topicIds) => {
      for (const topicId of topicIds) this.disturb(() => listener([topicId]));
    });
  }

  async close(): Promise<void> {
    for (const timer of this.timers) clearTimeout(timer);
    this.timers.clear();
    await this.inner.close();
  }

  private disturb(deliver: () => void): void {
    const { drop = 0.3, duplicate = 0.2, delay = 50 } = this.chaos;
    this.counts.received += 1;
    const choice = this.random.next();
    if (choice < drop) {
      this.counts.dropped += 1;
      return;
    }
    const copies = choice < drop + duplicate ? 2 : 1;
    this.counts.duplicated += copies - 1;
    for (let copy = 0; copy < copies; copy += 1) this.later(this.random.next() * delay, deliver);
  }

  private later(milliseconds: number, deliver: () => void): void {
    const timer = setTimeout(() => {
      this.timers.delete(timer);
      this.counts.delivered += 1;
      deliver();
    }, milliseconds);
    this.timers.add(timer);
  }
}

/**
 * Connects nodes in one process, so that several nodes can be tested without a service. Every node receives what one
 * publishes.
 */
export class LocalNetwork {
  private readonly nodes = new Set<InProcessTransport>();

  /** Adds a node. Closing it disconnects it from the others. */
  node(): Transport {
    const local = new InProcessTransport();
    this.nodes.add(local);
    return {
      publish: (events) => {
        if (!this.nodes.has(local)) return;
        // Another process never receives the same object, so other nodes get a copy.
        for (const node of this.nodes) node.publish(node === local ? events : structuredClone(events));
      },
      follow: () => undefined,
      unfollow: () => undefined,
      onEvents: (listener) => local.onEvents(listener),
      onHint: () => undefined,
      close: async () => {
        this.nodes.delete(local);
        await local.close();
      },
    };
  }
}

/**
 * A TCP proxy for a service. It can break its connections, or go silent like an unplugged cable, which neither end
 * notices.
 */
export class BreakableConnection {
  private readonly silent = new WeakSet<Socket>();
  private readonly sockets = new Set<Socket>();
  private server: Server | undefined;
  private port = 0;

  /** `service`: the URL of the service. */
  constructor(private readonly service: URL) {}

  /** The URL of the service through this proxy. */
  get url(): string {
    const url = new URL(this.service);
    url.host = `127.0.0.1:${this.port}`;
    return url.href;
  }

  /** Accepts connections from now on, always on the same port. */
  async open(): Promise<this> {
    this.server = createServer((local) => {
      const remote = connect(Number(this.service.port), this.service.hostname);
      this.join(local, remote);
      this.join(remote, local);
    });
    await new Promise<void>((resolve) => this.server!.listen(this.port, "127.0.0.1", resolve));
    this.port = (this.server.address() as AddressInfo).port;
    return this;
  }

  /** Ends all connections and accepts no new ones. */
  async close(): Promise<void> {
    const closed = new Promise((resolve) => this.server?.close(resolve));
    for (const socket of this.sockets) socket.destroy();
    if (this.server?.listening) await closed;
  }

  /** Existing connections transfer nothing more. New ones work. */
  silence(): void {
    for (const socket of this.sockets) this.silent.add(socket);
  }

  private join(from: Socket, to: Socket): void {
    this.sockets.add(from);
    from.on("data", (data) => {
      if (!this.silent.has(from)) to.write(data);
    });
    from.on("error", () => undefined); // "close" follows
    from.on("close", () => {
      this.sockets.delete(from);
      if (!this.silent.has(from)) to.destroy();
    });
  }
}
