import { registerEnumType } from "type-graphql";

const EVENT_TYPES: Record<string, { description: string }> = {
  DECISION_DECLARED: { description: "The chair announced a decision on a text or an amendment, with its result." },
  BALLOT_OPENED: { description: "A ballot was opened." },
  BALLOT_CLOSED: { description: "A ballot was closed." },
  BALLOT_CANCELLED: { description: "A ballot was cancelled." },
  BALLOT_ANNULLED: { description: "A ballot was annulled, so its decision no longer applies." },
  MOTION_DECLARED: { description: "The chair announced the result of a motion. It is not a decision on the text." },
  MOTION_OPENED: { description: "A motion was put to the vote." },
  MOTION_CLOSED: { description: "The ballot on a motion was closed." },
  MOTION_CANCELLED: { description: "The ballot on a motion was cancelled." },
  MOTION_ANNULLED: { description: "The ballot on a motion was annulled, so its result no longer applies." },
  ROUND_TABLE_OPENED: { description: "A round table was opened." },
  ROUND_TABLE_OPENING_UNDONE: { description: "The opening of a round table was undone." },
  ROUND_TABLE_SUSPENDED: { description: "A round table was suspended." },
  ROUND_TABLE_RESUMED: { description: "A round table was resumed." },
  ROUND_TABLE_CLOSED: { description: "A round table was closed." },
  CONCLUSIONS_PUBLISHED: { description: "The conclusions of the conference were published." },
};

/** Each value is also a kind of event in the event log. Events of other kinds are never sent. */
export type WebhookEventType = Uppercase<string>;
export const WebhookEventType: Record<string, string> = Object.fromEntries(
  Object.keys(EVENT_TYPES).map((kind) => [kind, kind]),
);
registerEnumType(WebhookEventType, {
  name: "WebhookEventType",
  description:
    "The events that a webhook can receive. The page /docs/api/webhooks of this server describes their payloads.",
  valuesConfig: EVENT_TYPES,
});

/** Adds the types of `changes.ts`, which a table may not import. Call it before the schema is built. */
export function declareEventTypes(types: ReadonlyMap<string, { readonly description: string }>): void {
  for (const [kind, { description }] of types) {
    WebhookEventType[kind] = kind;
    EVENT_TYPES[kind] = { description };
  }
}

export enum WebhookDeliveryState {
  PENDING = "PENDING",
  DELIVERED = "DELIVERED",
  FAILED = "FAILED",
}
registerEnumType(WebhookDeliveryState, {
  name: "WebhookDeliveryState",
  description: "The state of a delivery.",
  valuesConfig: {
    PENDING: { description: "It is being sent, or waits for its next attempt." },
    DELIVERED: { description: "The receiver responded with a status from 200 to 299." },
    FAILED: { description: "The server has stopped trying. `redeliverWebhook` sends it again." },
  },
});

export enum WebhookFailure {
  ADDRESS_REFUSED = "ADDRESS_REFUSED",
  CONNECTION_FAILED = "CONNECTION_FAILED",
  TIMED_OUT = "TIMED_OUT",
}
registerEnumType(WebhookFailure, {
  name: "WebhookFailure",
  description: "Why an attempt to deliver got no response.",
  valuesConfig: {
    ADDRESS_REFUSED: { description: "The host has no address, or none to which the server may send." },
    CONNECTION_FAILED: { description: "The connection was refused or lost, or the TLS certificate is not valid." },
    TIMED_OUT: { description: "The receiver did not respond within 15 seconds." },
  },
});
