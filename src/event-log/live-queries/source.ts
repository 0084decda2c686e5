import type { GraphQLResolveInfo } from "graphql";
import type { Context } from "../../platform/graphql/context.js";
import type { Attributes, SubscriptionGrant } from "../subscription.types.js";
import type { ChangeRule } from "./selection.js";

export interface LiveQueryTerms {
  /** For the topic whose events change the object. */
  readonly grant: SubscriptionGrant;
  readonly objectId: string;
  readonly info: GraphQLResolveInfo;
  readonly changeRule: ChangeRule;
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
