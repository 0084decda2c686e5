import { randomBytes, timingSafeEqual } from "node:crypto";
import type { Keys } from "./keys.js";

/** An API token as a client has sent it. Only the database knows whether it has expired or was revoked. */
export interface SentApiToken {
  readonly id: string;
  readonly hash: Buffer;
  /** What the client has added after a slash to choose among the accounts of the token; null if nothing. */
  readonly suffix: string | null;
}

/** The prefix lets scanners find tokens that were published by mistake. */
const FORM =
  /^(?<body>rotunda_(?<id>[0-9a-f]{32})[0-9a-f]{48})(?<signature>[0-9a-f]{16})(?:\/(?<suffix>[\w/]{1,40}))?$/;

/** Returns a new token and the hash to store. The token contains its id, 192 random bits and a signature. */
export function newApiToken(keys: Keys, id: string): { token: string; hash: Buffer } {
  const body = `rotunda_${id.replaceAll("-", "")}${randomBytes(24).toString("hex")}`;
  return { token: body + signatureOf(keys, body).toString("hex"), hash: keys.hash("api-token", body) };
}

/**
 * Returns null unless the text is an API token of this server. Because of the signature, an invented token causes no
 * query and gets no place in the queue of a real one.
 */
export function readApiToken(keys: Keys, text: string): SentApiToken | null {
  const { body, id, signature, suffix = null } = FORM.exec(text)?.groups ?? {};
  if (!body || !timingSafeEqual(Buffer.from(signature!, "hex"), signatureOf(keys, body))) return null;
  return { id: id!.replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-"), hash: keys.hash("api-token", body), suffix };
}

/** Returns whether a client has meant the text as an API token, even if it is not valid. */
export function isLikeApiToken(text: string): boolean {
  return text.startsWith("rotunda_");
}

function signatureOf(keys: Keys, body: string): Buffer {
  return keys.hash("api-token-signature", body).subarray(0, 8);
}
