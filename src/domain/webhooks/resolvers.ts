import type { Transactions } from "../../event-log/transactions.js";
import type { Keys } from "../../platform/auth/keys.js";
import type { Destinations } from "./destinations.js";
import { ConferenceWebhooksResolver, WebhookResolver } from "./webhook.fields.js";
import { WebhookMutations } from "./webhook.mutations.js";
import { WebhookService } from "./webhook.service.js";

interface Dependencies {
  readonly transactions: Transactions;
  readonly keys: Keys;
  readonly webhookDestinations: Destinations | null;
}

/** Creates the resolvers of webhooks. */
export const webhookResolvers = ({ transactions, keys, webhookDestinations }: Dependencies): object[] => [
  new WebhookMutations(new WebhookService(transactions, keys, webhookDestinations)),
  new ConferenceWebhooksResolver(webhookDestinations !== null),
  new WebhookResolver(),
];
