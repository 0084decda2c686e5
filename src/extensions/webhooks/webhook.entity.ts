import { Field, ID, Int, ObjectType } from "type-graphql";
import { Check, Column, Entity, ForeignKey, Index, PrimaryColumn, Unique } from "typeorm";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { WebhookDeliveryState, WebhookEventType, WebhookFailure } from "./webhook.enums.js";
import { Account } from "../../domain/identity/account.entity.js";

@ObjectType({
  description: "A URL to which the server sends events of a conference. Only the secretariat can read it.",
})
@guard(inherited)
@Entity("webhook")
export class Webhook {
  @Field(() => ID, { description: "Identifier." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @Index()
  @ForeignKey(() => Conference)
  @Column({ type: "uuid" })
  conferenceId!: string;

  /** The webhook is deleted when the access codes of this account are replaced or revoked. */
  @Index()
  @ForeignKey(() => Account)
  @Column({ type: "uuid" })
  creatorId!: string;

  @Field(() => String, { description: "The URL of the receiver." })
  @Column({ type: "text" })
  url!: string;

  @Field(() => [WebhookEventType], { description: "The events that are sent." })
  @Column({ type: "text", array: true })
  eventTypes!: WebhookEventType[];

  @Field(() => Date, { description: "When the webhook was created. Earlier events are not sent." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  createdAt!: Date;

  /** The `seq` up to which the event log was read, by the id of the round table or the conference. */
  @Column({ type: "jsonb" })
  positions!: Record<string, number>;

  /** The number of the newest delivery. */
  @Column({ type: "integer", default: 0 })
  lastDelivery!: number;

  /** Identifies the attempt that is running. No other one starts until it has ended or `leasedUntil` has passed. */
  @Column({ type: "uuid", nullable: true })
  leaseId!: string | null;

  @Column({ type: "timestamptz", nullable: true })
  leasedUntil!: Date | null;
}

@ObjectType({ description: "One event for one webhook, with the result of the last attempt to send it." })
@guard(inherited)
@Entity("webhook_delivery")
@Unique(["webhookId", "number"])
@Index("webhook_delivery_due", ["nextAttemptAt"], { where: "next_attempt_at IS NOT NULL" })
@Check("webhook_delivery_state", "state IN ('PENDING', 'DELIVERED', 'FAILED')")
@Check("webhook_delivery_pending", "(state = 'PENDING') = (next_attempt_at IS NOT NULL)")
export class WebhookDelivery {
  @Field(() => ID, { description: "Identifier. Every attempt sends it in the header `webhook-id`." })
  @PrimaryColumn({ type: "uuid" })
  id!: string;

  @ForeignKey(() => Webhook, { onDelete: "CASCADE" })
  @Column({ type: "uuid" })
  webhookId!: string;

  /** Counts the deliveries of a webhook in the order of their events. */
  @Column({ type: "integer" })
  number!: number;

  @Field(() => WebhookEventType, { description: "The type of the event." })
  @Column({ type: "text" })
  eventType!: WebhookEventType;

  @Field(() => String, { description: "The body of the request, as JSON. It is the same in every attempt." })
  @Column({ type: "text" })
  payload!: string;

  @Field(() => Date, { description: "When the event was queued for this webhook." })
  @Column({ type: "timestamptz", default: () => "clock_timestamp()" })
  createdAt!: Date;

  @Field(() => WebhookDeliveryState, { description: "The current state." })
  @Column({ type: "text", default: WebhookDeliveryState.PENDING })
  state!: WebhookDeliveryState;

  @Field(() => Int, { description: "The number of finished attempts, including redeliveries." })
  @Column({ type: "integer", default: 0 })
  attemptCount!: number;

  @Field(() => Date, { nullable: true, description: "When the next attempt is due; null unless the state is PENDING." })
  @Column({ type: "timestamptz", nullable: true, default: () => "clock_timestamp()" })
  nextAttemptAt!: Date | null;

  @Field(() => Date, { nullable: true, description: "When the last attempt ended; null before the first one." })
  @Column({ type: "timestamptz", nullable: true })
  lastAttemptAt!: Date | null;

  @Field(() => Int, { nullable: true, description: "The HTTP status of the last attempt; null without a response." })
  @Column({ type: "integer", nullable: true })
  responseStatus!: number | null;

  @Field(() => WebhookFailure, { nullable: true, description: "Why the last attempt got no response; otherwise null." })
  @Column({ type: "text", nullable: true })
  failure!: WebhookFailure | null;
}
