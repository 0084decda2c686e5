import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";
import type { Webhook } from "./webhook.entity.js";
import type { WebhookEventType } from "./webhook.enums.js";

/** For the audit trail of the conference. It has only the origin of the URL, because a path can be confidential. */
export type WebhookPayload = {
  webhookId: string;
  origin: `${string}://${string}`;
  eventTypes: readonly WebhookEventType[];
};

@eventKind("WEBHOOK_CREATED")
export class WebhookCreatedEvent extends DeclaredEvent<WebhookPayload> {}

@eventKind("WEBHOOK_DELETED")
export class WebhookDeletedEvent extends DeclaredEvent<WebhookPayload> {}

export function webhookPayload({ id, url, eventTypes }: Pick<Webhook, "id" | "url" | "eventTypes">): WebhookPayload {
  const { protocol, host } = new URL(url);
  return { webhookId: id, origin: `${protocol.slice(0, -1)}://${host}`, eventTypes };
}
