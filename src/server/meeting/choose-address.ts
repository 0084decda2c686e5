import type { NetworkInterfaceInfo } from "node:os";
import ipaddr from "ipaddr.js";

/** What `os.networkInterfaces()` returns. */
export type Interfaces = NodeJS.Dict<readonly NetworkInterfaceInfo[]>;

export interface LocalAddress {
  readonly address: string;
  /** The name of its interface, such as wlan0. */
  readonly name: string;
}

/** The interfaces of containers, virtual machines and VPNs. */
const VIRTUAL =
  /^(docker|br-|veth|virbr|vmnet|vmenet|vboxnet|vnic|lxc|lxd|incus|podman|cni|flannel|u?tun|tap|wg|tailscale|zt|feth|ppp|ipsec|cscotun|gpd)/;
const VIRTUAL_ON_WINDOWS =
  /^vEthernet \((WSL|Default Switch|Docker|nat\))|VMware|VirtualBox|VPN|Tailscale|ZeroTier|Hamachi|Loopback/;
/** Windows gives the adapters between a host and its VirtualBox or VMware plain names too, such as "Ethernet 2". */
const VIRTUAL_HARDWARE = /^(0a:00:27|00:50:56:c0)/;
/** On a Mac laptop, en0 is the Wi-Fi. Windows names it in the user's language. */
const WIRELESS = /^(wl|en0$)|wi-?fi|wireless|sans fil|inalámbrica/i;
/** These can serve virtual machines, but also the hotspot of a Mac, or a network that Hyper-V has taken over. */
const BRIDGE = /^(bridge\d|vEthernet)/;

/**
 * Returns the address that phones in the room most probably reach, or null, and the other addresses of this machine. Only
 * IPv4 counts: it is short enough to type, and every Wi-Fi has it.
 */
export function chooseAddress(interfaces: Interfaces): { chosen: LocalAddress | null; others: LocalAddress[] } {
  const all = Object.entries(interfaces)
    .flatMap(([name, addresses = []]) => addresses.map((info) => ({ ...info, name })))
    .filter(({ family, internal }) => family === "IPv4" && !internal);
  const [best] = all.filter(mayReachPhones).sort((a, b) => rankOf(a) - rankOf(b));
  const plain = ({ address, name }: LocalAddress): LocalAddress => ({ address, name });
  return { chosen: best ? plain(best) : null, others: all.filter((one) => one !== best).map(plain) };
}

/** A tunnel of any name has no hardware address, or no neighbours. A link-local address means that no router answered. */
function mayReachPhones({ name, address, mac, netmask }: NetworkInterfaceInfo & LocalAddress): boolean {
  const isTunnel = mac === "00:00:00:00:00:00" || netmask === "255.255.255.255";
  const isVirtual = VIRTUAL.test(name) || VIRTUAL_ON_WINDOWS.test(name) || VIRTUAL_HARDWARE.test(mac);
  return !isVirtual && !isTunnel && ipaddr.parse(address).range() !== "linkLocal";
}

/** Wi-Fi comes before a cable, and then a private address before a public one. */
function rankOf({ name, address }: LocalAddress): number {
  const kind = BRIDGE.test(name) ? 4 : WIRELESS.test(name) ? 0 : 2;
  return kind + (ipaddr.parse(address).range() === "private" ? 0 : 1);
}
