import { createHash, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { isIPv6 } from "node:net";

/**
 * Returns the client's address, for limits per address. With `trustProxy`, it is the last entry of X-Forwarded-For, which
 * the proxy added.
 */
export function clientAddressReader(trustProxy: boolean): (request: IncomingMessage) => string {
  return (request) => {
    const direct = request.socket.remoteAddress ?? "unknown";
    if (!trustProxy) return networkOf(direct);
    const forwarded = String(request.headers["x-forwarded-for"] ?? "")
      .split(",")
      .at(-1)
      ?.trim();
    return networkOf(forwarded || direct);
  };
}

/** Returns the first 64 bits of an IPv6 address, because one client can use all addresses of such a network. */
export function networkOf(address: string): string {
  if (!isIPv6(address) || address.includes(".")) return address;
  const [start, end] = address.split("::").map((part) => (part === "" ? [] : part.split(":")));
  const zeros = Array<string>(end ? 8 - start!.length - end.length : 0).fill("0");
  return [...start!, ...zeros, ...(end ?? [])].slice(0, 4).join(":");
}

const LOOPBACK = /^(::ffff:)?127\.|^::1$/;

/** Requires the token if one is configured. Otherwise allows only requests from this machine that used no proxy. */
export function mayReadMetrics({ headers, socket }: IncomingMessage, token: string | null): boolean {
  if (token === null)
    return LOOPBACK.test(socket.remoteAddress ?? "") && !headers["x-forwarded-for"] && !headers["forwarded"];
  const given = createHash("sha256")
    .update(headers.authorization ?? "")
    .digest();
  return timingSafeEqual(given, createHash("sha256").update(`Bearer ${token}`).digest());
}
