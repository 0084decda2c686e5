import { randomUUID } from "node:crypto";
import { DataSource } from "typeorm";
import { Journal, type NewEvent } from "../../src/event-log/journal.js";
import { Transactions } from "../../src/event-log/transactions.js";
import type { TopicHead } from "../../src/event-log/live-event.js";
import { InProcessTransport } from "../../src/event-log/transport.js";
import { Database } from "../../src/platform/database/database.js";
import { createTestDatabase, type TestDatabase } from "./database.mjs";

const POOL_SIZE = 12;

/** Opens the event log on its own test database, without the rest of the server. Close it after the tests. */
export async function openEventLog(): Promise<EventLog> {
  const testDatabase = await createTestDatabase();
  const source = new DataSource({ type: "postgres", url: testDatabase.url, extra: { max: POOL_SIZE } });
  const log = new EventLog(new Database(await source.initialize(), POOL_SIZE), testDatabase);
  await log.journal.checkIdentity(); // The copy of a database needs its own identity. A server checks this when it starts.
  return log;
}

export class EventLog {
  readonly transport = new InProcessTransport();
  readonly journal: Journal;
  readonly transactions: Transactions;

  constructor(
    readonly database: Database,
    private readonly testDatabase: TestDatabase,
  ) {
    this.journal = new Journal(database);
    this.transactions = new Transactions(database, this.transport);
  }

  /** Creates a topic and returns its id. */
  async openTopic(scopeId: string = randomUUID(), parentId: string | null = null): Promise<string> {
    const topicId = randomUUID();
    await this.transactions.run(null, (tx) => tx.createTopic(topicId, scopeId, parentId));
    return topicId;
  }

  /** Writes events in one transaction. The id of a topic alone creates an event with an empty payload. */
  append(...events: readonly (string | EventToWrite)[]): Promise<void> {
    const entries = events.map((event) => ({
      kind: "TEST",
      payload: {},
      ...(typeof event === "string" ? { topicId: event } : event),
    }));
    return this.transactions.run(null, async (tx) => tx.append(entries));
  }

  /** Returns the numbers of the topic's events, in order. */
  async numbers(topicId: string): Promise<number[]> {
    return (await this.journal.eventsAfter(new Map([[topicId, 0]]), 100_000)).map(({ seq }) => seq);
  }

  async head(topicId: string): Promise<TopicHead> {
    return (await this.journal.readHeads([topicId]))[0]!;
  }

  sql<Row = any>(text: string, values: readonly unknown[] = []): Promise<Row[]> {
    return this.database.read((tx) => tx.query(text, [...values]));
  }

  async close(): Promise<void> {
    await this.transport.close();
    await this.database.source.destroy();
    await this.testDatabase.drop();
  }
}

export type EventToWrite = Partial<NewEvent> & Pick<NewEvent, "topicId">;
