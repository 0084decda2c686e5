import { manages } from "../../domain/conference/conference.policy.js";
import type { DomainModule, Job } from "../../domain/domain-module.js";
import { reachable } from "../../platform/graphql/node.js";
import type { ExtensionDependencies } from "../extension-dependencies.js";
import { CHANGES } from "./changes.js";
import { pruneDeliveries } from "./prune-deliveries.js";
import { WebhookSender } from "./webhook-sender.service.js";
import { Webhook, WebhookDelivery } from "./webhook.entity.js";
import { declareEventTypes } from "./webhook.enums.js";
import { ConferenceWebhooksResolver, WebhookResolver } from "./webhook.fields.js";
import { deliveryById, webhookById } from "./webhook.loaders.js";
import { WebhookMutations } from "./webhook.mutations.js";
import { WebhookService } from "./webhook.service.js";
import * as webhookEvents from "./webhook.events.js";

/**
 * A committed event has one delivery per webhook. No result is sent before it is announced.
 *
 * Each webhook has a position in the event log, so a crash loses nothing and mutations do no work. Payloads have named
 * fields, because whole events or a GraphQL document would reveal results early. A request has a lease, because a row
 * lock would occupy a connection while the receiver is slow. Hosts are resolved with `dns.Resolver`, because the usual
 * lookup shares its threads with new database connections. A failing webhook is not switched off, because the server
 * could not tell anybody.
 */
export const webhooksModule: DomainModule<ExtensionDependencies> = {
  entities: [Webhook, WebhookDelivery],
  events: [webhookEvents],
  resultTypes: {
    Webhook: reachable(webhookById, manages),
    WebhookDelivery: reachable(deliveryById, async (context, { webhookId }) =>
      manages(context, await context.load(webhookById, webhookId)),
    ),
  },
  resultFields: {
    "CreateWebhookSuccess.secret": (context, _, { webhook }: { webhook: Webhook }) =>
      context.services.get(WebhookService).secretOf(webhook.id),
  },
  create(dependencies) {
    declareEventTypes(CHANGES);
    const { transactions, keys, webhookDestinations } = dependencies;
    const webhooks = new WebhookService(transactions, keys, webhookDestinations);
    return {
      resolvers: [
        new WebhookMutations(webhooks),
        new ConferenceWebhooksResolver(webhookDestinations !== null),
        new WebhookResolver(),
      ],
      services: [webhooks],
      jobs: jobsOf(dependencies),
    };
  },
};

/** There are no jobs if webhooks are switched off. */
function jobsOf({ database, keys, webhookDestinations, intervals, log }: ExtensionDependencies): Job[] {
  if (!webhookDestinations) return [];
  const sender = new WebhookSender(database, keys, webhookDestinations, intervals["webhookTimeout"] ?? 15_000, log);
  return [
    { name: "pollWebhooks", interval: 1_000, run: () => sender.poll(), stop: () => sender.stop() },
    { name: "pruneDeliveries", interval: 600_000, run: () => pruneDeliveries(database, log) },
  ];
}
