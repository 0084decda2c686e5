import type { NoPayload } from "../../event-log/declared-event.js";
import type { LiveEvent } from "../../event-log/live-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { viewerRoleIn } from "./admission.policy.js";

/**
 * Returns whether the viewer may know who caused an event. Each type of event names such a policy. It may
 * show the person only to viewers who know the person already: because the person acted in front of the round table,
 * or because a query shows it to them. If in doubt, choose `actorForNobody`.
 */
export type ActorPolicy<Needed = NoPayload> = (
  context: Context,
  event: { readonly event: LiveEvent; readonly payload: Needed },
) => boolean | Promise<boolean>;

/** For what the chair, the secretariat or a delegation does in front of the round table. */
export const actorForEveryone: ActorPolicy = () => true;

/** For administration, and for proposals that only the staff of the round table can see. */
export const actorForStaff: ActorPolicy = async (context, { event }) =>
  (await viewerRoleIn(context, event.topicId)) === "STAFF";

/**
 * For events that could reveal when a delegation votes in a secret ballot, who of a delegation is present, who acted at
 * another round table, or who decided on credentials. The quorum can also change because of such a decision.
 */
export const actorForNobody: ActorPolicy = () => false;
