import DataLoader from "dataloader";
import type { Database, Reader, SnapshotReader } from "../database/database.js";
import type { Batch } from "../database/merged-reads.js";
import { TimeSlices } from "../kernel/time-slices.js";
import type { RequestRecord } from "../monitoring/request-record.js";
import { RowBudget } from "./row-budget.js";
import { NotShareable } from "./sharing.js";

/** A signed-in client: its account and its session. */
export interface Principal {
  readonly accountId: string;
  readonly sessionId: string;
  /** Only for programs. */
  readonly apiToken?: { readonly id: string; readonly scopes: readonly string[] };
}

/** Returns services by class. Needed in the `subscribe` functions of subscriptions, which are not methods of an instance. */
export interface Services {
  get<T>(service: abstract new (...args: never[]) => T): T;
}

/** The part of the context that is the same for all operations. */
export interface ServerContext {
  readonly database: Database;
  readonly services: Services;
}

/** DataLoaders by their batch function. The method `load` of the context restores their types. */
export type Loaders = Map<unknown, DataLoader<never, unknown>>;

const sharedByResult = new WeakMap<object, { readonly loaders: Loaders; readonly slices: TimeSlices }>();
/** Loaders for which an urgent context has waited. Others may share them. */
const urgentLoaders = new WeakSet<object>();

/** The GraphQL context. Each operation and each event of a subscription has its own. */
export class Context {
  /** Whether its loads get a connection before other reads. */
  isUrgent = false;
  private snapshotReader: SnapshotReader | null = null;
  /** Set after `shareLoaders`. */
  private slices: TimeSlices | null = null;
  private nextTurn: Promise<void> | null = null;
  private rowBudget: RowBudget | null = null;
  /**
   * The body of the response, if it is ready to be sent. The result that Apollo returns is then ignored. This is an object
   * because Apollo copies the context.
   */
  readonly response: { body: Buffer | null } = { body: null };

  constructor(
    private readonly server: ServerContext,
    private currentPrincipal: Principal | null,
    readonly clientAddress: string,
    /** What the request log will show; null if the operation is not a request of its own. */
    readonly record: RequestRecord | null,
    // Created only when needed, because thousands of subscriptions have a context that loads nothing.
    private loaders: Loaders | null = null,
    /** Set if several viewers share the execution: the attributes that all of them have in common. */
    readonly attributes: Readonly<Record<string, string>> | null = null,
  ) {}

  /** The signed-in client; null before signing in. Throws `NotShareable` if several viewers share the execution. */
  get principal(): Principal | null {
    if (this.attributes) throw new NotShareable("This field depends on the viewer.");
    return this.currentPrincipal;
  }

  /** Also true if several viewers share the execution, because all of them are signed in. */
  get isSignedIn(): boolean {
    return this.attributes !== null || this.currentPrincipal !== null;
  }

  /** Continues the operation as this client, so that the result of a sign-in can include the viewer. */
  signInAs(principal: Principal): void {
    this.currentPrincipal = principal;
    this.clearLoaders();
  }

  get services(): Services {
    return this.server.services;
  }

  get reader(): Reader {
    return this.snapshotReader ?? this.server.database;
  }

  /** From now on all reads see the same snapshot of the database. Call `release` after the operation. */
  useSnapshot(): void {
    this.snapshotReader ??= this.server.database.snapshot();
  }

  async release(): Promise<void> {
    await this.snapshotReader?.release();
    this.snapshotReader = null;
  }

  /**
   * Returns a context for the same viewer that shares loaded rows with others: with the other viewers of an event, or
   * with all requests that are answered from the same snapshot.
   */
  withLoaders(loaders: Loaders, snapshot: SnapshotReader | null = null): Context {
    const { server, currentPrincipal, clientAddress, record } = this;
    const context = new Context(server, currentPrincipal, clientAddress, record, loaders);
    context.snapshotReader = snapshot;
    return context;
  }

  /** Like `withLoaders`, for one execution that serves several viewers. It knows only their common attributes. */
  forCohort(
    attributes: Readonly<Record<string, string>>,
    loaders: Loaders,
    snapshot: SnapshotReader | null = null,
  ): Context {
    const context = new Context(this.server, null, "", null, loaders, attributes);
    context.snapshotReader = snapshot;
    return context;
  }

  /**
   * Forgets what was loaded: the reply to a mutation must show the state behind it, also for the second of two
   * mutations.
   */
  clearLoaders(): void {
    this.loaders = null; // others may still use them
    this.slices = null;
  }

  /**
   * Shares loaded rows with the other mutations of a batch, until the next mutation of this operation. `result` must be an
   * object that only their transaction has returned, so that every shared read comes after its commit. The responses
   * take turns, because one read would otherwise resume hundreds of them at once, and block the event loop.
   */
  shareLoaders(result: object): Promise<void> {
    const shared = sharedByResult.get(result) ?? { loaders: new Map(), slices: new TimeSlices() };
    sharedByResult.set(result, shared);
    this.loaders = shared.loaders;
    this.slices = shared.slices;
    return shared.slices.waitForTurn();
  }

  /** Counts the rows that this operation loads. */
  get rows(): RowBudget {
    return (this.rowBudget ??= new RowBudget());
  }

  /**
   * Loads a row by key, in batches. `batch` returns rows in the order of the keys. Other viewers may share the loaded
   * rows, so for data that depends on the viewer, the key must contain the viewer's account (see `joinKey`).
   */
  load<K, V>(batch: Batch<K, V>, key: K): Promise<V> {
    const loader = this.loaderOf(batch);
    if (this.isUrgent) urgentLoaders.add(loader);
    const value = loadOnce(loader, key);
    return this.slices ? this.inTurn(this.slices, value) : value;
  }

  /** Saves `load` a read, if another statement has returned the row as well. */
  prime<K, V>(batch: Batch<K, V>, key: K, value: V): void {
    this.loaderOf(batch).prime(key, value);
  }

  private inTurn<V>(slices: TimeSlices, loading: Promise<V>): Promise<V> {
    const value = loading.then(async (loaded) => {
      await (this.nextTurn ??= slices.waitForTurn().then(() => void (this.nextTurn = null)));
      return loaded;
    });
    value.catch(() => undefined); // a caller that has failed meanwhile no longer awaits it
    return value;
  }

  private loaderOf<K, V>(batch: Batch<K, V>): DataLoader<K, V> {
    this.loaders ??= new Map();
    let loader = this.loaders.get(batch) as DataLoader<K, V> | undefined;
    if (!loader) {
      const { slices } = this;
      const readKeys = (keys: readonly K[]): Promise<V[]> =>
        this.snapshotReader
          ? batch(this.snapshotReader, keys)
          : this.server.database.readBatch(batch, keys, urgentLoaders.has(loader!));
      loader = new DataLoader<K, V>(readKeys, {
        maxBatchSize: 1000,
        // The read comes after the turns of the other responses, which add their keys.
        ...(slices && { batchScheduleFn: (read: () => void) => void slices.waitForTurn().then(read) }),
      });
      this.loaders.set(batch, loader as DataLoader<never, unknown>);
    }
    return loader;
  }
}

/** Joins ids to one key, so that a loader can find rows by several columns. */
export function joinKey(...ids: readonly string[]): string {
  return ids.join(" ");
}

/** Returns the first ids of all keys, then the second ids, and so on. */
export function splitKeys(keys: readonly string[]): string[][] {
  const rows = keys.map((key) => key.split(" "));
  return (rows[0] ?? []).map((_id, column) => rows.map((row) => row[column]!));
}

/** Loads a value. A failure is not cached, so the next call tries again. */
function loadOnce<K, V>(loader: DataLoader<K, V>, key: K): Promise<V> {
  const value = loader.load(key);
  value.catch(() => loader.clear(key));
  return value;
}

/** Returns the rows in the order of the keys, with null for keys without a row. */
export function orderByKey<K, V>(keys: readonly K[], rows: readonly V[], keyOf: (row: V) => K): (V | null)[] {
  const byKey = new Map(rows.map((row) => [keyOf(row), row]));
  return keys.map((key) => byKey.get(key) ?? null);
}

/** Returns the rows of each key, in the order of the keys. */
export function groupByKey<K, V>(keys: readonly K[], rows: readonly V[], keyOf: (row: V) => K): V[][] {
  const groups = new Map<K, V[]>(keys.map((key) => [key, []]));
  for (const row of rows) groups.get(keyOf(row))?.push(row);
  return keys.map((key) => groups.get(key) ?? []);
}
