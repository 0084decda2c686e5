import type { GraphQLResolveInfo } from "graphql";
import type { EntityManager } from "typeorm";
import type { Context } from "../../platform/graphql/context.js";
import type { TopicHead } from "../live-event.js";
import type { Attributes, SubscriptionGrant } from "../subscription.types.js";
import type { AdviceFor, ChangeRule } from "./selection.js";

export interface LiveQueryTerms {
  /** For the topic of the object. */
  readonly grant: SubscriptionGrant;
  readonly objectId: string;
  readonly info: GraphQLResolveInfo;
  readonly changeRule: ChangeRule;
  readonly adviceFor?: AdviceFor;
  /** Whether a client that takes no patches gets large results less often. */
  readonly pacesWholeResults?: boolean;
  /** Returns all topics whose events can change the object, with one statement. */
  readonly readTopics: (tx: EntityManager) => Promise<TopicHead[]>;
  /** Returns null if the viewer is no longer admitted. */
  readonly attributesOf: (context: Context) => Promise<Attributes | null>;
}

/** The return value of a resolver whose subscription sends one object, at once and whenever it changes. */
export class LiveQuerySource implements AsyncIterable<never> {
  constructor(readonly terms: LiveQueryTerms) {}

  [Symbol.asyncIterator](): AsyncIterator<never> {
    throw new Error("A LiveQuerySource cannot be iterated.");
  }
}
