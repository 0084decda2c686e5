import type { GraphQLSchema } from "graphql";
import type * as scope from "../../src/domain/feed/conference-scope.js";
import type * as ownVotes from "../../src/domain/feed/own-votes.js";
import type * as frequentEvents from "../../src/domain/feed/frequent-events.js";
import type * as readPlan from "../../src/platform/graphql/read-plan.js";
import type * as sharing from "../../src/platform/graphql/sharing.js";

export * from "./published-schema.js";

declare const requireOnce: NodeJS.Require; // see test-environment.mjs

/** The schema that the code builds, with its extensions but without services. */
export const { builtSchema } = requireOnce("./build-schema.mjs") as { readonly builtSchema: GraphQLSchema };

// These read what the decorators have stored, which only the copy of the code knows that built the schema.
export const { changeRule } = requireOnce("../../dist/src/domain/feed/frequent-events.js") as typeof frequentEvents;
export const { ownVotesAt } = requireOnce("../../dist/src/domain/feed/own-votes.js") as typeof ownVotes;
export const { conferenceScope } = requireOnce("../../dist/src/domain/feed/conference-scope.js") as typeof scope;
export const { planRead } = requireOnce("../../dist/src/platform/graphql/read-plan.js") as typeof readPlan;
export const { isShareableField, sharingOf } = requireOnce(
  "../../dist/src/platform/graphql/sharing.js",
) as typeof sharing;
