import type { Problem } from "./error-handling.js";
import type { After, EndReason, FollowStateOptions, LiveState, TypedDocument } from "./types.js";

export interface StoreState<Data> {
  /** Undefined until it has loaded. It stays when a later attempt fails. */
  readonly data: Data | undefined;
  /** Whether the subscription is connected and no query is due. Offer to decide on the data only while this is true. */
  readonly isCurrent: boolean;
  /** Whether an attempt has failed, or a query or the connection is more than four seconds late. Tell the user. */
  readonly isBehind: boolean;
  /** Why the last query has failed, or the subscription was refused. */
  readonly problem: Problem | null;
  /** Why the store has given up; null while it goes on. `reload()` starts it again. */
  readonly ended: EndReason | null;
  /** The state of the store's own subscription. */
  readonly connection: LiveState;
  /** How often `load` has succeeded. */
  readonly loadCount: number;
}

export interface Loaded<Data> {
  readonly data: Data;
  /** The `liveCursor` or `liveCursors` of the same query. Required with `subscription`. */
  readonly cursor?: After;
}

/** A store whose subscription other stores share. */
export interface ParentStore<Event> {
  getState(): StoreState<unknown>;
  subscribe(listener: () => void): () => void;
  onEvent(listener: (event: Event) => void): () => void;
}

/** The options of a store whose messages are its data. */
export interface TypedLiveQuery<Data> {
  readonly load?: undefined;
  readonly subscription: { readonly query: TypedDocument<Data, never> };
}

export interface StoreOptions<Data, Event = Data, Query = string> {
  /**
   * Queries the data; null if it does not exist for this person. `signal` aborts at the time limit, which `extend` starts
   * again, for example before the next page. Without `load`, each message of the subscription is the whole data, as with
   * `liveRoundTable`.
   */
  readonly load?: (signal: AbortSignal, extend: () => void) => Promise<Loaded<Data> | null>;
  /** Data to begin with. `load` then runs only when something asks for it. Not for stores with a `subscription`. */
  readonly initial?: Data;
  /** Where the events come from. With `load`, the document must declare `$after`, as for `resume`. */
  readonly subscription?: Omit<FollowStateOptions<Event, Query>, "onEvent" | "onState">;
  /** Takes the events of this store instead, for as long as it exists, and loads again whenever it has loaded. */
  readonly parent?: ParentStore<Event>;
  /**
   * Returns the data after these events, without changing the old one. Events that overtake a query are applied to its
   * result again, so the data may already contain them.
   */
  readonly apply?: (data: Data, events: readonly Event[]) => Data;
  /** Whether an event changes the data without containing the new values. `data` does not have the event yet. */
  readonly needsLoad?: (event: Event, data: Data | undefined) => boolean;
  /** Such a query waits 300 milliseconds and a random part of this time, so that a room does not ask at once. Default: 0. */
  readonly spread?: number;
  /** Events within this many milliseconds after an update are applied together. Default: 0. */
  readonly interval?: number;
}
