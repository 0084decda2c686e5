import type { GraphQLSchema } from "graphql";
import { buildSchemaSync, type NonEmptyArray } from "type-graphql";
import { explainNotFound } from "../domain/conference-import/explain-not-found.js";
import { describeRefusedFields } from "../domain/feed/describe-refused-fields.js";
import { EVENTS, MODULES } from "./modules.js";
import { sortFields } from "./schema-order.js";
import { addIdempotencyKeys } from "../domain/repeating/add-idempotency-keys.js";
import { RoundTableEvent } from "../domain/round-table/round-table-event.js";
import { hideNewDirectiveLocation } from "../platform/graphql/directive-locations.js";
import { enforcePolicies } from "../platform/graphql/policy.js";
import { enforceRowBudget } from "../platform/graphql/row-budget.js";
import { DateTime } from "../platform/graphql/scalars.js";
import { enforceScopes } from "../platform/graphql/scopes.js";
import { recordDomainErrors } from "../platform/monitoring/operation.js";
import { MUTATIONS_BY_SCOPE } from "../domain/identity/api-token.enums.js";

const INTRODUCTION = `Rotunda runs the round tables of a conference. Delegations meet in a plenary and in their regions, work through
agenda items, propose recommendations, comment on them and decide in ballots.

Exchange an access code for a token with \`signIn\`, and send it as \`Authorization: Bearer TOKEN\`. One subscription,
\`liveMyRoundTable\`, then keeps a screen current. A mutation returns its success type or a \`DomainError\`.

Most clients need only the core, at /core.graphql. Its operations come first here, in the order of use; all other
fields follow in alphabetical order. /reference/ has examples, and /docs/ the guides.`;

/** type-graphql requires a PubSub, but events do not use it (see src/event-log/). */
const UNUSED_PUB_SUB = {
  publish: (): never => {
    throw new Error("Events are published through the event log");
  },
  subscribe: (): never => {
    throw new Error("Events are published through the event log");
  },
};

/** Builds the schema from one instance of each resolver class. Throws if a field has no policy. */
export function buildRotundaSchema(resolvers: readonly object[]): GraphQLSchema {
  const byClass = new Map(resolvers.map((resolver) => [resolver.constructor, resolver]));
  const schema = buildSchemaSync({
    resolvers: [...byClass.keys()] as unknown as NonEmptyArray<new () => object>,
    container: { get: (resolver) => byClass.get(resolver) },
    scalarsMap: [{ type: Date, scalar: DateTime }],
    // No field refers to the types of events, only to their interface.
    orphanedTypes: [...EVENTS.values()]
      .map(({ Class }) => Class)
      .filter((Class) => Class.prototype instanceof RoundTableEvent),
    pubSub: UNUSED_PUB_SUB as never,
    validate: false,
    skipCheck: true, // Apollo validates the finished schema
  });
  hideNewDirectiveLocation(schema);
  addIdempotencyKeys(schema, MODULES);
  enforcePolicies(schema);
  enforceScopes(schema, MUTATIONS_BY_SCOPE);
  enforceRowBudget(schema);
  explainNotFound(schema);
  recordDomainErrors(schema);
  schema.description = INTRODUCTION;
  describeRefusedFields(schema);
  return sortFields(schema);
}
