import { isIP } from "node:net";
import type { RedisOptions } from "ioredis";

/**
 * Returns the options with which a rediss:// connection names its host in the TLS handshake (SNI). ioredis does not do this
 * by itself, and a service with many hosts at one address needs it.
 */
export function tlsOptionsFor(url: string): Pick<RedisOptions, "tls"> {
  const { protocol, hostname } = new URL(url);
  if (protocol !== "rediss:") return {};
  // SNI allows neither an IP address nor a dot at the end.
  const isAddress = hostname.startsWith("[") || isIP(hostname) !== 0;
  return { tls: isAddress ? {} : { servername: hostname.replace(/\.$/, "") } };
}
