import { Resolver } from "node:dns/promises";
import { isIP } from "node:net";
import ipaddr from "ipaddr.js";

const GLOBAL_IPV6 = ipaddr.parseCIDR("2000::/3");

/**
 * Decides where webhooks may be sent: with HTTPS to public addresses, and with HTTP or HTTPS to the networks that the operator
 * has allowed. Without this, a secretariat could send requests into the network of the server.
 */
export class Destinations {
  private readonly networks: readonly ReturnType<typeof ipaddr.parseCIDR>[];

  constructor(
    allowedNetworks: readonly string[],
    /** `dns.lookup()` has only two threads. A slow name server would delay all webhooks and new database connections. */
    private readonly dns = new Resolver({ timeout: 2_000, tries: 2 }),
  ) {
    this.networks = allowedNetworks.map((network) => ipaddr.parseCIDR(network));
  }

  /** Returns whether the URL is refused whatever the DNS says about its host. */
  refuses(url: URL): boolean {
    const addresses = fixedAddresses(url);
    if (addresses) return !addresses.some((address) => this.allows(url, address));
    return url.protocol !== "https:" && this.networks.length === 0;
  }

  /** Returns the allowed addresses of the host. Connect only to these: a second lookup can have another result. */
  async resolve(url: URL): Promise<string[]> {
    const addresses = fixedAddresses(url) ?? (await this.lookUp(url.hostname));
    return addresses.filter((address) => this.allows(url, address));
  }

  private async lookUp(host: string): Promise<string[]> {
    const results = await Promise.allSettled([this.dns.resolve4(host), this.dns.resolve6(host)]);
    return results.flatMap((result) => (result.status === "fulfilled" ? result.value : []));
  }

  private allows({ protocol }: URL, text: string): boolean {
    const address = ipaddr.process(text); // converts IPv4-mapped IPv6 addresses to IPv4
    if (this.networks.some((network) => network[0].kind() === address.kind() && address.match(network))) return true;
    const isPublic = address.range() === "unicast" && (address.kind() === "ipv4" || address.match(GLOBAL_IPV6));
    return isPublic && protocol === "https:";
  }
}

/** Returns null if the host needs a lookup. `URL` has already converted forms such as 0x7f.1 to 127.0.0.1. */
function fixedAddresses({ hostname }: URL): string[] | null {
  if (/(^|\.)localhost\.?$/.test(hostname)) return ["127.0.0.1", "::1"];
  const address = hostname.replace(/^\[|\]$/g, "");
  return isIP(address) ? [address] : null;
}
