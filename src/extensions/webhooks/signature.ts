import { createHmac } from "node:crypto";
import type { Keys } from "../../platform/auth/keys.js";
import type { WebhookDelivery } from "./webhook.entity.js";

/** Returns the secret of a webhook in the format of the Standard Webhooks specification. */
export function secretOf(keys: Keys, webhookId: string): string {
  return `whsec_${signingKey(keys, webhookId).toString("base64")}`;
}

/** Returns the headers that the specification requires, for an attempt that starts now. */
export function signedHeaders(keys: Keys, { id, webhookId, payload }: WebhookDelivery): Record<string, string> {
  const timestamp = String(Math.floor(Date.now() / 1_000));
  const hmac = createHmac("sha256", signingKey(keys, webhookId)).update(`${id}.${timestamp}.${payload}`);
  return { "webhook-id": id, "webhook-timestamp": timestamp, "webhook-signature": `v1,${hmac.digest("base64")}` };
}

/** Derived from a key in the key directory, so that the database need not contain it in any form. */
function signingKey(keys: Keys, webhookId: string): Buffer {
  return keys.hash("webhook secret", webhookId);
}
