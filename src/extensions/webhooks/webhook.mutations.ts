import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { currentViewer, type Viewer } from "../../domain/identity/viewer.policy.js";
import { Webhook, WebhookDelivery } from "./webhook.entity.js";
import { CreateWebhookInput, DeleteWebhookInput, RedeliverWebhookInput } from "./webhook.inputs.js";
import { MAXIMUM_WEBHOOKS, type WebhookService } from "./webhook.service.js";

const CreateWebhook = mutationResult(
  "createWebhook",
  "The webhook was created.",
  {
    webhook: [Webhook, "The new webhook."],
    secret: [String, "The secret with which the receiver verifies signatures. No query returns it."],
  },
  [InvalidInput, InvalidState],
);
const DeleteWebhook = mutationResult("deleteWebhook", "The webhook was deleted.", {
  conference: [Conference, "The conference that had the webhook."],
});
const RedeliverWebhook = mutationResult(
  "redeliverWebhook",
  "The delivery is due now.",
  { delivery: [WebhookDelivery, "The delivery."] },
  [InvalidState],
);

@Resolver()
export class WebhookMutations {
  constructor(private readonly webhooks: WebhookService) {}

  @mutation(
    CreateWebhook,
    `Sends future events of a conference to a URL, signed by the Standard Webhooks specification. A conference can have ${MAXIMUM_WEBHOOKS} webhooks. Only the secretariat may do this.`,
  )
  async createWebhook(@input(CreateWebhookInput) input: CreateWebhookInput, @currentViewer viewer: Viewer) {
    return CreateWebhook.success(await this.webhooks.create(viewer, input));
  }

  @mutation(
    DeleteWebhook,
    "Deletes a webhook with all its deliveries, including pending ones. Only the secretariat may do this.",
  )
  async deleteWebhook(@input(DeleteWebhookInput) input: DeleteWebhookInput, @currentViewer viewer: Viewer) {
    return DeleteWebhook.success({ conference: await this.webhooks.delete(viewer, input.webhookId) });
  }

  @mutation(
    RedeliverWebhook,
    "Sends a delivery again now, with the same id and payload. Only the secretariat may do this.",
  )
  async redeliverWebhook(@input(RedeliverWebhookInput) input: RedeliverWebhookInput, @currentViewer viewer: Viewer) {
    return RedeliverWebhook.success({ delivery: await this.webhooks.redeliver(viewer, input.deliveryId) });
  }
}
