import { Field, ID, InputType } from "type-graphql";
import { WebhookEventType } from "./webhook.enums.js";

@InputType({ description: "Input for creating a webhook." })
export class CreateWebhookInput {
  @Field(() => ID, { description: "The conference. The webhook receives events of all its round tables." })
  conferenceId!: string;

  @Field(() => String, {
    description:
      "The URL of the receiver, up to 2,000 characters. It needs HTTPS and a public address, unless the operator has allowed its network.",
  })
  url!: string;

  @Field(() => [WebhookEventType], { description: "The events to send; at least one." })
  eventTypes!: WebhookEventType[];
}

@InputType({ description: "Input for deleting a webhook." })
export class DeleteWebhookInput {
  @Field(() => ID, { description: "The webhook." })
  webhookId!: string;
}

@InputType({ description: "Input for sending a delivery again." })
export class RedeliverWebhookInput {
  @Field(() => ID, { description: "The delivery." })
  deliveryId!: string;
}
