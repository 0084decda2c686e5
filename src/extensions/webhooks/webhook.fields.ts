import { Arg, Args, Ctx, FieldResolver, ID, Resolver, Root } from "type-graphql";
import { connectionOf, type Page, PageArgs } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { guard, type Policy } from "../../platform/graphql/policy.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { participationIn } from "../../domain/conference/conference.loaders.js";
import { mayManage } from "../../domain/conference/conference.policy.js";
import { Webhook, WebhookDelivery } from "./webhook.entity.js";
import { loadDeliveries, webhooksOf } from "./webhook.loaders.js";

/** Not for API tokens, because some receivers trust everybody who knows their URL. */
const mayReadWebhooks: Policy<Conference> = {
  name: "mayReadWebhooks",
  check: async (context, { id }) => !context.principal?.apiToken && mayManage(await participationIn(context, id)),
  otherwise: "null",
};

@Resolver(() => Conference)
export class ConferenceWebhooksResolver {
  constructor(private readonly isEnabled: boolean) {}

  @FieldResolver(() => Boolean, { description: "True if the operator of the server has switched webhooks on." })
  allowsWebhooks(): boolean {
    return this.isEnabled;
  }

  @guard(mayReadWebhooks)
  @FieldResolver(() => [Webhook], {
    nullable: true,
    description: "The webhooks, oldest first; null for everybody except the people of the secretariat.",
  })
  async webhooks(
    @Root() conference: Conference,
    @Arg("id", () => ID, { nullable: true, description: "Returns only the webhook with this id." }) id: string | null,
    @Ctx() context: Context,
  ): Promise<Webhook[]> {
    const webhooks = await context.load(webhooksOf, conference.id);
    return webhooks.filter((webhook) => id == null || webhook.id === id.toLowerCase());
  }
}

const WebhookDeliveryConnection = connectionOf(WebhookDelivery, "WebhookDelivery");

@Resolver(() => Webhook)
export class WebhookResolver {
  @FieldResolver(() => WebhookDeliveryConnection, {
    description:
      "The delivery log, newest first. Finished deliveries stay for 30 days, or until there are 1,000 newer ones.",
  })
  deliveries(
    @Root() { id }: Webhook,
    @Args(() => PageArgs) args: PageArgs,
    @Ctx() context: Context,
  ): Promise<Page<WebhookDelivery>> {
    return loadDeliveries(context.reader, id, args);
  }
}
