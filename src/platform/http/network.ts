import { createHash, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { isIPv6 } from "node:net";

/** What encrypts the requests of other machines. "proxy" also stands for a server that they cannot reach without one. */
export type Encryption = "certificate" | "self-signed" | "proxy" | "none";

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

/** Takes an address or a host name, also that of a URL. */
export function isLoopback(host: string): boolean {
  return /^(localhost|(::ffff:)?127(\.\d{1,3}){3}|::1|\[::1\])$/i.test(host);
}

const PROXY_HEADERS = ["forwarded", "via", "x-forwarded-for", "x-forwarded-host", "x-forwarded-proto", "x-real-ip"];

/**
 * Returns whether a program on this machine has sent the request, and not for somebody else. A proxy adds one of its headers,
 * passes on a foreign host name, or speaks HTTP/1.0. The host name also gives away a foreign page whose name leads here.
 */
export function isFromThisMachine({ headers, httpVersion, socket }: IncomingMessage): boolean {
  const isDirect = httpVersion !== "1.0" && PROXY_HEADERS.every((name) => headers[name] === undefined);
  return isDirect && isLoopback(socket.remoteAddress ?? "") && isLoopback((headers.host ?? "").replace(/:\d+$/, ""));
}

/** Requires the token if one is configured. Otherwise allows only requests from this machine that used no proxy. */
export function mayReadMetrics(request: IncomingMessage, token: string | null): boolean {
  if (token === null) return isFromThisMachine(request);
  const given = createHash("sha256")
    .update(request.headers.authorization ?? "")
    .digest();
  return timingSafeEqual(given, createHash("sha256").update(`Bearer ${token}`).digest());
}
