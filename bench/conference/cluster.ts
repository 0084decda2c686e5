import { mkdirSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { withDatabaseOf } from "../build-database.js";
import type { Build } from "../builds.js";
import { Device } from "../device.js";
import type { Usage } from "../messages.js";
import { nanoseconds, PostgresCpu } from "../postgres-cpu.js";
import { Child } from "../processes.js";
import { LOCALES } from "../scenarios/sitting-room.js";
import { sum } from "../statistics.js";
import type { ProxyOptions, RoundTrips } from "./database-proxy.js";
import { conferenceFilesOf, seatingsOf } from "./files.js";
import type { Plan } from "./plan.js";

export interface ClusterOptions {
  readonly build: Build;
  readonly plan: Plan;
  /** Milliseconds each way to PostgreSQL. */
  readonly delay: number;
  readonly nodes: number;
  readonly isEncrypted: boolean;
  /** Settings of the nodes. */
  readonly variables: Readonly<Record<string, string>>;
  /** The folder for CPU profiles. */
  readonly profile: string | null;
}

/**
 * Times are in seconds. `mainThread` and `rssMiB` are those of the node that has most. `clients` is the CPU time of the
 * devices and the proxy, which `cpu` does not include.
 */
export type Cost = Record<
  "seconds" | "cpu" | "server" | "postgres" | "clients" | "mainThread" | "rssMiB" | "roundTrips",
  number
>;

/** The nodes of one build, with a new database behind the proxy. */
export class Cluster {
  readonly devices: Device[] = [];

  private constructor(
    readonly options: ClusterOptions,
    private readonly nodes: readonly Child[],
    private readonly proxy: Child,
    /** The database without the proxy. */
    readonly location: { readonly databaseUrl: string; readonly dataDir: string },
  ) {}

  static run(options: ClusterOptions, work: (cluster: Cluster) => Promise<void>): Promise<void> {
    const { build, plan, delay, isEncrypted, variables } = options;
    return withDatabaseOf(build, conferenceFilesOf(seatingsOf(plan)), async ({ databaseUrl, dataDir }) => {
      const { host, port, user, password, database } = new pg.Client({ connectionString: databaseUrl! });
      const target = host.startsWith("/") ? { path: `${host}/.s.PGSQL.${port}` } : { host, port };
      const proxy = await Child.start("conference/database-proxy.js", { target, delay } satisfies ProxyOptions);
      const login = [user, password].map((part) => encodeURIComponent(part ?? "")).join(":");
      const proxiedUrl = `postgres://${login}@127.0.0.1:${proxy.port}/${database}`;
      const server = { databaseUrl: proxiedUrl, dataDir, metrics: true, isEncrypted, variables };
      const nodes: Child[] = [];
      const cluster = new Cluster(options, nodes, proxy, { databaseUrl: databaseUrl!, dataDir });
      try {
        while (nodes.length < options.nodes)
          nodes.push(await Child.start("servers/requests/rotunda.js", server, build.root));
        await work(cluster);
      } finally {
        for (const device of cluster.devices) device.close();
        await Promise.all([...nodes, proxy].map((child) => child.stop()));
      }
    });
  }

  /** Returns a device that has not signed in. Each node gets every language. */
  addDevice(): Device {
    const index = this.devices.length;
    const { port } = this.nodes[Math.floor(index / LOCALES.length) % this.nodes.length]!;
    const { build, isEncrypted } = this.options;
    const device = new Device(port, "", LOCALES[index % LOCALES.length], build.root, isEncrypted);
    this.devices.push(device);
    return device;
  }

  /** On a slow machine, all parts together take longer than a token is valid. */
  async renewTokens(): Promise<void> {
    await Promise.all(this.devices.map((device) => device.renewToken()));
  }

  settle(): Promise<void> {
    return sleep(this.options.plan.settlingMilliseconds);
  }

  /** Returns the counts since the last call. */
  takeRoundTrips(): Promise<RoundTrips> {
    return this.proxy.send({});
  }

  /** All figures but `seconds` include the background work that follows. */
  async costOf(name: string, work: () => Promise<unknown>): Promise<Cost> {
    await this.settle();
    const reader = await PostgresCpu.connect(this.location.databaseUrl);
    return this.profiled(name, async () => {
      const before = await this.usage();
      const clientsBefore = this.cpuOfClients();
      await this.takeRoundTrips();
      let seconds = 0;
      const microseconds = await reader.during("rotunda", async () => {
        seconds = await secondsOf(work);
        await this.settle();
      });
      const after = await this.usage();
      const server = sum(after.map(({ cpu }, node) => cpu - before[node]!.cpu));
      return {
        seconds,
        cpu: server + microseconds / 1e6,
        server,
        postgres: microseconds / 1e6,
        clients: this.cpuOfClients() - clientsBefore,
        mainThread: Math.max(...after.map(({ mainThread }, node) => mainThread - before[node]!.mainThread)),
        rssMiB: Math.max(...after.map(({ rss }) => rss)) / 2 ** 20,
        roundTrips: (await this.takeRoundTrips()).all,
      };
    }).finally(() => reader.close());
  }

  /** Writes a CPU profile of each node during `work`, if the options ask for it. */
  async profiled<T>(name: string, work: () => Promise<T>): Promise<T> {
    const { profile, delay, nodes } = this.options;
    if (profile === null) return work();
    mkdirSync(profile, { recursive: true });
    for (const node of this.nodes) await node.send({ do: "startProfile" });
    try {
      return await work();
    } finally {
      for (const [index, node] of this.nodes.entries()) {
        const file = `${name.replaceAll(" ", "-")}-${delay}ms-node${index + 1}of${nodes}.cpuprofile`;
        await node.send({ do: "saveProfile", file: resolve(profile, file) });
      }
    }
  }

  /** Throws unless the vote of each confirmed idempotency key is recorded, and none twice. */
  async checkVotes(ballotId: string, confirmedKeys: readonly string[]): Promise<void> {
    const { rows } = await this.withConnection((client) =>
      client.query<{ key: string }>("SELECT client_mutation_id AS key FROM vote_record WHERE ballot_id = $1", [
        ballotId,
      ]),
    );
    const recorded = new Set(rows.map(({ key }) => key));
    const lost = confirmedKeys.filter((key) => !recorded.has(key)).length;
    const doubled = rows.length - recorded.size;
    if (lost + doubled > 0) throw new Error(`${lost} votes are lost, and ${doubled} are recorded twice.`);
  }

  async withConnection<T>(work: (client: pg.Client) => Promise<T>): Promise<T> {
    const client = new pg.Client({ connectionString: this.location.databaseUrl });
    await client.connect();
    return work(client).finally(() => client.end());
  }

  private cpuOfClients(): number {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1e6 + mainThreadOf(this.proxy);
  }

  private usage(): Promise<Record<"cpu" | "mainThread" | "rss", number>[]> {
    return Promise.all(
      this.nodes.map(async (node) => {
        const { user, system, rss } = await node.send<Usage>({ do: "usage", gc: false });
        return { cpu: (user + system) / 1e6, mainThread: mainThreadOf(node), rss };
      }),
    );
  }
}

const mainThreadOf = ({ pid }: Child): number => (process.platform === "linux" ? nanoseconds(pid) / 1e9 : Number.NaN);

export async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const start = performance.now();
  await work();
  return (performance.now() - start) / 1_000;
}
