import { In } from "typeorm";
import { isTrailClosed } from "../../audit-trail/is-trail-closed.js";
import type { EventClass } from "../../event-log/declared-event.js";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import type { Keys } from "../../platform/auth/keys.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId, requireText } from "../../platform/graphql/input.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { mayManage } from "../../domain/conference/conference.policy.js";
import { holdOwnStructure, lockConference } from "../../domain/conference/lock-conference.js";
import { Participation } from "../../domain/conference/participation.entity.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { refuseInput, refuseState } from "../../domain/refusals.js";
import type { Destinations } from "./destinations.js";
import { newestPositions } from "./queue-deliveries.js";
import { secretOf } from "./signature.js";
import { Webhook, WebhookDelivery } from "./webhook.entity.js";
import { WebhookDeliveryState, type WebhookEventType } from "./webhook.enums.js";
import { lockOwnAccount } from "../../domain/identity/open-sessions.js";
import { WebhookCreatedEvent, WebhookDeletedEvent, webhookPayload, type WebhookPayload } from "./webhook.events.js";
import type { CreateWebhookInput } from "./webhook.inputs.js";

export const MAXIMUM_WEBHOOKS = 10;

/** What the secretariat does with the webhooks of its conference. */
export class WebhookService {
  constructor(
    private readonly transactions: Transactions,
    private readonly keys: Keys,
    /** Null if webhooks are switched off. */
    private readonly destinations: Destinations | null,
  ) {}

  /** Creates a webhook for the events from now on. */
  create(viewer: Viewer, input: CreateWebhookInput): Promise<{ webhook: Webhook; secret: string }> {
    return this.transactions.run(viewer, async (tx) => {
      await holdOwnStructure(tx, viewer);
      await lockOwnAccount(tx, viewer);
      const { id: conferenceId } = await lockConference(tx, viewer, input.conferenceId, "Creating a webhook");
      const url = requireUrl(input.url, this.requireEnabled());
      const values = { conferenceId, url, eventTypes: requireEventTypes(input.eventTypes) };
      await requireBelowMaximum(tx, conferenceId);
      const id = uuidv7();
      const positions = await newestPositions(tx, conferenceId);
      await tx.insert(Webhook, { id, ...values, creatorId: viewer.accountId, positions });
      await record(tx, WebhookCreatedEvent, { id, ...values });
      return { webhook: await tx.findOneByOrFail(Webhook, { id }), secret: this.secretOf(id) };
    });
  }

  secretOf(webhookId: string): string {
    return secretOf(this.keys, webhookId);
  }

  /** Deletes a webhook with its deliveries, also while webhooks are switched off. Returns its conference. */
  delete(viewer: Viewer, webhookId: string): Promise<Conference> {
    return this.transactions.run(viewer, async (tx) => {
      const webhook = await lockWebhook(tx, viewer, requireId(webhookId));
      await tx.delete(Webhook, { id: webhook.id });
      await record(tx, WebhookDeletedEvent, webhook);
      return tx.findOneByOrFail(Conference, { id: webhook.conferenceId });
    });
  }

  /** Makes a delivery due now, whatever its state. */
  redeliver(viewer: Viewer, deliveryId: string): Promise<WebhookDelivery> {
    return this.transactions.run(viewer, async (tx) => {
      const id = requireId(deliveryId);
      const find = async () => (await tx.findOneBy(WebhookDelivery, { id })) ?? refuse(new NotFound());
      await lockWebhook(tx, viewer, (await find()).webhookId);
      this.requireEnabled();
      const nextAttemptAt = () => "least(next_attempt_at, now())";
      await tx.update(WebhookDelivery, { id }, { state: WebhookDeliveryState.PENDING, nextAttemptAt });
      return find();
    });
  }

  private requireEnabled(): Destinations {
    const message = "Webhooks are switched off. Ask the operator of the server to set WEBHOOKS=on.";
    return this.destinations ?? refuseState("WEBHOOKS_OFF", "OFF", message);
  }
}

/** Throws `NotFound` for everybody except the secretariat of the webhook's conference. */
async function lockWebhook(tx: Transaction, { accountId }: Viewer, id: string): Promise<Webhook> {
  const participation = await tx.findOneBy(Participation, { accountId });
  if (!mayManage(participation)) return refuse(new NotFound());
  const where = { id, conferenceId: participation.conferenceId };
  return (await tx.findOne(Webhook, { where, lock: { mode: "pessimistic_write" } })) ?? refuse(new NotFound());
}

/** Returns the URL in its normal form. */
function requireUrl(value: string, destinations: Destinations): string {
  const text = requireText("url", value, 2_000);
  const url = URL.canParse(text) ? new URL(text) : null;
  if (!url || !/^https?:$/.test(url.protocol) || url.username || url.password) {
    const message = "Send a URL such as https://example.org/rotunda, without a user name or password.";
    return refuseInput("WEBHOOK_URL_INVALID", "url", message);
  }
  if (destinations.refuses(url)) {
    const message =
      "Use HTTPS and a public address, or ask the operator of the server to add the receiver to WEBHOOK_ALLOWED_NETWORKS.";
    refuseInput("WEBHOOK_URL_REFUSED", "url", message);
  }
  return url.href;
}

function requireEventTypes(types: WebhookEventType[]): WebhookEventType[] {
  if (types.length === 0) refuseInput("VALUE_MISSING", "eventTypes", "Choose at least one type of event.");
  requireDistinct("eventTypes", types, "Name each type of event only once.");
  return types;
}

async function requireBelowMaximum(tx: Transaction, conferenceId: string): Promise<void> {
  if ((await tx.countBy(Webhook, { conferenceId })) < MAXIMUM_WEBHOOKS) return;
  const message = `A conference can have ${MAXIMUM_WEBHOOKS} webhooks. Delete one first.`;
  refuseState("TOO_MANY_WEBHOOKS", "FULL", message);
}

/** Deletes the webhooks that these accounts have created. */
export async function deleteWebhooksOf(tx: Transaction, creatorIds: readonly string[]): Promise<void> {
  const creatorId = In(creatorIds);
  for (const webhook of await tx.find(Webhook, { where: { creatorId }, lock: { mode: "pessimistic_write" } })) {
    await tx.delete(Webhook, { id: webhook.id });
    await record(tx, WebhookDeletedEvent, webhook);
  }
}

async function record(
  tx: Transaction,
  kind: EventClass<WebhookPayload>,
  webhook: Pick<Webhook, "id" | "conferenceId" | "url" | "eventTypes">,
): Promise<void> {
  if (!(await isTrailClosed(tx, webhook.conferenceId))) tx.publish(kind, webhook.conferenceId, webhookPayload(webhook));
}
