import type { NewEvent } from "../../event-log/journal.js";
import type { Webhook } from "./webhook.entity.js";

/** Event kinds of a conference, for the audit trail. They contain only the origin of the URL, because a path can be confidential. */
export const WEBHOOK_CREATED = "WEBHOOK_CREATED";
export const WEBHOOK_DELETED = "WEBHOOK_DELETED";

export function webhookEvent(
  kind: string,
  webhook: Pick<Webhook, "id" | "conferenceId" | "url" | "eventTypes">,
): NewEvent {
  const { id, conferenceId, url, eventTypes } = webhook;
  return { topicId: conferenceId, kind, payload: { webhookId: id, origin: new URL(url).origin, eventTypes } };
}
