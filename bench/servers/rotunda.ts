/** Rotunda's event log, subscriptions and WebSocket server, with the schema of all live scenarios. */
import { randomUUID } from "node:crypto";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import type { GraphQLError } from "graphql";
import { DataSource } from "typeorm";
import { dataSourceOptions } from "../../src/server/data-source.js";
import { parseCursor, validateCursor } from "../../src/event-log/cursor.js";
import { Hub } from "../../src/event-log/hub.js";
import { Journal } from "../../src/event-log/journal.js";
import { Transactions } from "../../src/event-log/transactions.js";
import type { LiveEvent, TopicHead } from "../../src/event-log/live-event.js";
import { subscribeToEvents } from "../../src/event-log/subscribe.js";
import { InProcessTransport } from "../../src/event-log/transport.js";
import { LiveSource } from "../../src/event-log/subscription.types.js";
import { Database } from "../../src/platform/database/database.js";
import { migrate } from "../../src/platform/database/migrate.js";
import { Context } from "../../src/platform/graphql/context.js";
import { LIMITS } from "../../src/platform/graphql/limits.js";
import { CONNECTION_INTERVALS } from "../../src/platform/http/limits.js";
import { LiveConnections } from "../../src/platform/http/live-connections.js";
import { Sockets } from "../../src/platform/http/sockets.js";
import { FairQueue } from "../../src/platform/kernel/fair-queue.js";
import { type BenchDatabase, makeDatabase } from "../database.js";
import { makeSchema, TOPIC_ID } from "../schema.js";
import { type BenchServer, serve } from "../bench-server.js";

const ACCOUNT_ID = randomUUID();
const POOL = 10;

interface Options {
  /** A database that contains the topic. By default, the server creates a database and drops it at the end. */
  readonly databaseUrl?: string;
}

async function start({ databaseUrl }: Options): Promise<BenchServer> {
  const ownDatabase = databaseUrl ? null : await createDatabase();
  const source = await new DataSource(dataSourceOptions(databaseUrl ?? ownDatabase!.url, { pool: POOL })).initialize();
  const database = new Database(source, POOL);
  const transport = new InProcessTransport();
  const journal = new Journal(database);
  const transactions = new Transactions(database, transport);
  await journal.checkIdentity(); // Rotunda does this at every start.
  if (ownDatabase) await transactions.run(null, (tx) => tx.createTopic(TOPIC_ID, randomUUID()));
  const hub = makeHub(journal, transport);
  const server = createServer();
  const sockets = makeSockets(database, journal, hub);
  server.on("upgrade", (request, connection, head) => sockets.upgrade(request, connection, head));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", 4096, resolve));
  return {
    port: (server.address() as AddressInfo).port,
    emit: async (events) => {
      const newEvents = events.map((event) => ({ topicId: TOPIC_ID, kind: event.kind, payload: { ...event } }));
      await transactions.run(null, async (tx) => tx.append(newEvents));
      return process.hrtime.bigint();
    },
    close: async () => {
      await source.destroy();
      await ownDatabase?.drop();
    },
  };
}

/** Returns the event after which the subscription starts: that of the cursor, or the newest event. */
async function startOf(
  journal: Journal,
  topic: TopicHead,
  cursor: string | null | undefined,
): Promise<{ after: number; mark: number }> {
  if (!cursor) return { after: topic.head, mark: topic.mark };
  const parsed = parseCursor(cursor);
  const [event] = await journal.eventsAfter(new Map([[topic.topicId, (parsed?.seq ?? 1) - 1]]), 1);
  return { after: validateCursor(parsed, topic, event?.mark ?? null), mark: parsed?.mark ?? 0 };
}

async function createDatabase(): Promise<BenchDatabase> {
  const database = await makeDatabase();
  if (!database) throw new Error("No PostgreSQL server was found. Set BENCH_POSTGRES_URL.");
  await migrate(dataSourceOptions(database.url));
  return database;
}

function makeHub(journal: Journal, transport: InProcessTransport): Hub {
  return new Hub(journal, transport, {
    pollMilliseconds: 1_000,
    recheckMilliseconds: 30_000,
    ringSize: 256,
    pageSize: 200,
    maxCatchUps: 8,
    maxRenderedBytes: 32 * 1024 * 1024,
    recheck: async (requests) => requests.map(({ attributes }) => attributes),
    onError: (error) => console.error(error),
  });
}

function makeSockets(database: Database, journal: Journal, hub: Hub): Sockets {
  const schema = makeSchema(
    async (_root, { room: topicId, after }) => {
      const [topic] = await journal.readHeads([topicId]);
      if (!topic) throw new Error(`There is no topic ${topicId}.`);
      return new LiveSource({
        topic,
        ...(await startOf(journal, topic, after)),
        principalId: ACCOUNT_ID,
        attributes: { role: "delegate" },
        newestOnly: false,
      });
    },
    (event) => (event as LiveEvent).payload,
  );
  const services = {
    get: (): never => {
      throw new Error("This schema has no services.");
    },
  };
  const formatErrors = (errors: readonly GraphQLError[]): ReturnType<GraphQLError["toJSON"]>[] =>
    errors.map((error) => error.toJSON());
  const common = {
    intervals: { ...CONNECTION_INTERVALS, signInWait: Infinity },
    endedSessions: async (): Promise<string[]> => [],
    log: (message: string, error: unknown): void => console.error(message, error),
  };
  return new Sockets({
    ...common,
    schema,
    introspection: false,
    liveConnections: new LiveConnections({ ...common, maximum: 100_000 }),
    authenticate: async () => null,
    accountOf: async () => null,
    queue: new FairQueue({ limitFor: () => LIMITS.parallelOperations, hasPriorityWork: () => false }),
    makeContext: (principal, clientAddress, record) =>
      new Context({ database, services }, principal, clientAddress, record),
    clientAddressOf: () => "127.0.0.1",
    observers: [],
    admits: () => true,
    mask: (formatted) => formatted,
    subscribe: (args, operation) => subscribeToEvents(args, operation, { hub, maskErrors: formatErrors }),
  });
}

serve(start);
