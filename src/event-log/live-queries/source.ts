import type { EntityManager } from "typeorm";
import type { Context } from "../../platform/graphql/context.js";
import type { Json } from "../../platform/kernel/json.js";
import type { LiveEvent, TopicHead } from "../live-event.js";
import type { Attributes, SubscriptionGrant } from "../subscription.types.js";
import type { SelectionTerms } from "./selection.js";

/** The return value of a resolver whose subscription sends an object, at once and whenever it changes. */
export class LiveQuerySource implements AsyncIterable<never> {
  constructor(readonly terms: LiveQueryTerms | MovingQueryTerms) {}

  [Symbol.asyncIterator](): AsyncIterator<never> {
    throw new Error("A LiveQuerySource cannot be iterated.");
  }
}

export interface LiveQueryTerms extends SelectionTerms, ObjectTerms {
  /** Whether a client that takes no patches gets large results less often. */
  readonly pacesWholeResults?: boolean;
}

/** For a subscription that sends the object where a person is, beside fields of the person's own. */
export interface MovingQueryTerms extends SelectionTerms {
  readonly accountId: string;
  readonly scope: Scope;
  /** The field of the result that has the object. */
  readonly objectField: string;
  /** Returns null if the person is not admitted to the object. */
  readonly termsAt: (objectId: string) => Promise<ObjectTerms | null>;
}

export interface ObjectTerms {
  /** For the topic of the object. */
  readonly grant: SubscriptionGrant;
  readonly objectId: string;
  /** Returns all topics whose events can change the object, with one statement. */
  readonly readTopics: (tx: EntityManager) => Promise<TopicHead[]>;
  /** Returns null if the viewer is no longer admitted. */
  readonly attributesOf: (context: Context) => Promise<Attributes | null>;
  readonly own?: OwnData | undefined;
}

/** What each person has at an object, for the fields beside it. */
export interface OwnData {
  readonly isChangedBy: (event: LiveEvent) => boolean;
  /** Returns it by account, with one statement. It may leave out those who have nothing. */
  readonly read: (tx: EntityManager, accountIds: readonly string[]) => Promise<ReadonlyMap<string, Json>>;
}

/** The objects between which people move. */
export interface Scope {
  readonly id: string;
  /** Returns all topics whose events can move somebody. */
  readonly readTopics: (tx: EntityManager) => Promise<TopicHead[]>;
  /** Events that change somebody's access always count. */
  readonly movesPeople: (event: LiveEvent) => boolean;
  /** Returns the id of each account's object, or null. An account that it leaves out has lost access to the scope. */
  readonly readPlaces: (
    tx: EntityManager,
    accountIds: readonly string[],
  ) => Promise<ReadonlyMap<string, string | null>>;
}
