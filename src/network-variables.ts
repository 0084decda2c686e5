/** What the variables of a server say about who can reach it. */
import { type Encryption, isLoopback } from "./platform/http/network.js";

type NetworkVariables = Record<"NODE_ENV" | "MEETING" | "HOST" | "TRUST_PROXY", string> & {
  readonly PUBLIC_URL?: string | undefined;
};

/** Ends a sentence that says what a server must not do unless `isLocal`. */
export const NOT_LOCAL =
  "in production, or if other machines can reach the server through HOST, TRUST_PROXY or PUBLIC_URL";

export function isLocal({ NODE_ENV, MEETING, HOST, TRUST_PROXY, PUBLIC_URL }: NetworkVariables): boolean {
  const hosts = PUBLIC_URL ? [HOST, new URL(PUBLIC_URL).hostname] : [HOST];
  return NODE_ENV !== "production" && MEETING === "off" && TRUST_PROXY === "off" && hosts.every(isLoopback);
}

/** For a server that is no meeting, and so has no TLS of its own. */
export function serverEncryption({ HOST, TRUST_PROXY, PUBLIC_URL }: NetworkVariables): Encryption {
  const hasHttpsUrl = PUBLIC_URL !== undefined && new URL(PUBLIC_URL).protocol === "https:";
  return isLoopback(HOST) || TRUST_PROXY === "on" || hasHttpsUrl ? "proxy" : "none";
}
