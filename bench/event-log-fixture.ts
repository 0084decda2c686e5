import { randomUUID } from "node:crypto";
import pg from "pg";
import { DataSource } from "typeorm";
import { dataSourceOptions } from "../src/server/data-source.js";
import { Journal, type NewEvent } from "../src/event-log/journal.js";
import { Transactions } from "../src/event-log/transactions.js";
import { InProcessTransport } from "../src/event-log/transport.js";
import { Database } from "../src/platform/database/database.js";
import { migrate } from "../src/platform/database/migrate.js";
import { type BenchDatabase, makeDatabase } from "./database.js";
import { makeEvent } from "./events.js";
import { TOPIC_ID } from "./schema.js";

/** The size of an event log before the measurement. */
export interface LogSize {
  /** Conferences are scopes of the log. Each has its own retention rule. */
  readonly conferences: number;
  /** The number of other topics, in all conferences together. */
  readonly topics: number;
  /** The number of events in the measured topic. */
  readonly history: number;
  /** The number of events in each other topic. */
  readonly eventsPerTopic: number;
}

const POOL = 4;
/** Events per transaction. */
const BATCH = 1_000;

/** Returns the id of a topic that is not measured. */
export const otherTopicId = (index: number): string => `c0c0c0c0-0000-7000-8000-${String(index).padStart(12, "0")}`;

/** Creates a database with an event log of this size. It is vacuumed and has statistics for the query planner. */
export async function createEventLog(size: LogSize): Promise<BenchDatabase> {
  const created = await makeDatabase();
  if (!created) throw new Error("No PostgreSQL server was found. Set BENCH_POSTGRES_URL.");
  try {
    await migrate(dataSourceOptions(created.url));
    const source = await new DataSource(dataSourceOptions(created.url, { pool: POOL })).initialize();
    try {
      await fill(new Database(source, POOL), size);
    } finally {
      await source.destroy();
    }
    await vacuum(created.url);
    return created;
  } catch (error) {
    await created.drop();
    throw error;
  }
}

async function fill(database: Database, { conferences, topics, history, eventsPerTopic }: LogSize): Promise<void> {
  const journal = new Journal(database);
  const transactions = new Transactions(database, new InProcessTransport());
  const scopes = Array.from({ length: conferences }, () => randomUUID());
  const topicIds = Array.from({ length: topics }, (_, index) => otherTopicId(index));
  await transactions.run(null, async (tx) => {
    for (const scope of scopes) await journal.setRetention(tx, scope, 365);
    await tx.createTopic(TOPIC_ID, scopes[0]!);
    for (const [index, topicId] of topicIds.entries()) await tx.createTopic(topicId, scopes[index % conferences]!);
  });
  const total = history + topics * eventsPerTopic;
  for (let from = 0; from < total; from += BATCH) {
    const events = Array.from({ length: Math.min(BATCH, total - from) }, (_, index): NewEvent => {
      const number = from + index;
      const topicId = number < history ? TOPIC_ID : topicIds[(number - history) % topics]!;
      return { topicId, kind: "VOTE_CAST", payload: { ...makeEvent(number) } };
    });
    await transactions.run(null, async (tx) => tx.append(events));
  }
}

/** Vacuums the new rows now, so that autovacuum does not start during a measurement. */
async function vacuum(url: string): Promise<void> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    await client.query("VACUUM (ANALYZE) live_event");
    await client.query("VACUUM (ANALYZE) live_topic");
    await client.query("CHECKPOINT");
  } finally {
    await client.end();
  }
}
