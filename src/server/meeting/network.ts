import { isIP, isIPv6 } from "node:net";
import { networkInterfaces, release } from "node:os";
import type { Config } from "../../config.js";
import { isLoopback } from "../../platform/http/network.js";
import type { TlsIdentity } from "../http-server.js";
import { type Certificate, readCertificate } from "./certificate.js";
import { chooseAddress, type Interfaces, type LocalAddress } from "./choose-address.js";
import { ownCertificate } from "./own-certificate.js";

/** Where phones reach a meeting, as sentences for the facilitator. */
export interface Reach {
  readonly origin: string | null;
  /** True if phones probably cannot connect. */
  readonly isDoubtful: boolean;
  readonly advice: readonly string[];
}

const ALL_INTERFACES = ["0.0.0.0", "::"];

/** The addresses of a meeting. Each call looks at the interfaces again, because a laptop can change its Wi-Fi. */
export class MeetingNetwork {
  /** The one that the operator brings. */
  readonly certificate: Certificate | null;
  /** With PORT=0, set it as soon as the server listens. */
  port: number;
  private lastInterfaces: Interfaces = {};

  /** Throws `ConfigError` if the certificate cannot be used. */
  constructor(
    private readonly config: Config,
    private readonly interfaces: () => Interfaces = networkInterfaces,
    private readonly kernel: string = release(),
  ) {
    this.certificate = readCertificate(config);
    this.port = config.port;
  }

  /** Returns the certificate and key of the server; null without TLS. KEY_DIR must exist. */
  async tlsIdentity(): Promise<TlsIdentity | null> {
    const { encryption, keyDir } = this.config;
    if (encryption !== "self-signed") return this.certificate;
    const { chosen, others } = chooseAddress(this.readInterfaces());
    const origin = this.publicOrigin();
    const names = [origin && new URL(origin).hostname.replaceAll(/[[\]]/g, ""), chosen?.address];
    const all = new Set([...names, ...others.map(({ address }) => address), "127.0.0.1"]);
    return ownCertificate(
      keyDir,
      [...all].filter((name) => typeof name === "string"),
    );
  }

  /**
   * Returns the origin for phones; null if they cannot reach this machine. With a self-signed certificate, it is that of the
   * page which explains the warning.
   */
  publicOrigin(): string | null {
    return this.reach().origin;
  }

  /** Returns the origin for the laptop's own browser, which gives no warning unless HOST excludes loopback. */
  ownOrigin(): string {
    const { host, publicOrigin, encryption } = this.config;
    if (encryption === "certificate" || encryption === "proxy")
      return publicOrigin ?? this.originOf(this.certificate!.hostName);
    return this.originOf(ALL_INTERFACES.includes(host) ? "127.0.0.1" : host);
  }

  reach(): Reach {
    const { host, publicOrigin, meeting } = this.config;
    if (publicOrigin) return named(publicOrigin, "PUBLIC_URL");
    const { chosen, others } = chooseAddress(this.readInterfaces());
    const all = chosen ? [chosen, ...others] : others;
    const name = meeting?.address ?? this.certificate?.hostName;
    if (name) {
      const reach = named(this.originOf(name), meeting?.address ? "--address" : "the certificate");
      if (isLoopback(host)) return { ...reach, isDoubtful: true, advice: [onlyLoopback(host)] };
      if (!isIP(name) || isLoopback(name) || all.some(({ address }) => address === name)) return reach;
      return { ...reach, isDoubtful: true, advice: ["This is not an address of this laptop.", ...listOf("It", all)] };
    }
    if (isLoopback(host)) return { origin: null, isDoubtful: true, advice: [onlyLoopback(host)] };
    if (!ALL_INTERFACES.includes(host)) return named(this.originOf(host), "HOST");
    const otherwise = [
      `If that is wrong, start again with --address and the right address or host name.`,
      ...listOf("This laptop also", others),
    ];
    if (!chosen) return { origin: null, isDoubtful: true, advice: [NO_NETWORK, ...otherwise] };
    if (WSL_KERNEL.test(this.kernel))
      return { origin: this.originOf(chosen.address), isDoubtful: true, advice: [...IN_WSL, ...otherwise] };
    const advice = [`This is the address of ${chosen.name}. Phones must be in the same network.`, ...otherwise];
    return { origin: this.originOf(chosen.address), isDoubtful: false, advice };
  }

  /** Says how the requests of phones are protected. */
  protection(): string[] {
    switch (this.config.encryption) {
      case "certificate":
        return [
          `The connection is encrypted. The certificate is valid until ${this.certificate!.expiresAt.toISOString()}.`,
          "Hold secret ballots only if phones trust it, and so give no warning.",
        ];
      case "self-signed":
        return [
          "The connection is encrypted with a certificate that Rotunda makes, so each phone warns once.",
          "The QR code leads to a page that says what to tap. Secret ballots need --certificate and --key.",
        ];
      case "proxy":
        return [
          `Your proxy must encrypt the connection, and forward it to port ${this.port}.`,
          ...(this.config.trustProxy ? [] : [TRUST_THE_PROXY]),
        ];
      case "none":
        return [
          "The connection is not encrypted. Others on this network can read along and take over",
          "a session, also to vote. Secret ballots are refused. Leave out --unencrypted if you can.",
        ];
    }
  }

  /** The system cannot list them while it has no free file descriptor, for example. That must not end a meeting. */
  private readInterfaces(): Interfaces {
    try {
      return (this.lastInterfaces = this.interfaces());
    } catch {
      return this.lastInterfaces;
    }
  }

  private originOf(host: string): string {
    return new URL(`${this.certificate ? "https" : "http"}://${isIPv6(host) ? `[${host}]` : host}:${this.port}`).origin;
  }
}

/** Only WSL 2 has a network of its own. */
const WSL_KERNEL = /microsoft-standard/;
const IN_WSL = [
  "This is an address of WSL, which phones cannot reach by default.",
  "Start the meeting in Windows itself, or switch WSL to mirrored networking.",
];

const TRUST_THE_PROXY = "Set TRUST_PROXY=on; otherwise everybody shares the limits of the proxy.";

const NO_NETWORK =
  "This laptop seems to be in no network. Connect it to the Wi-Fi of the room; the meeting notices it.";

function onlyLoopback(host: string): string {
  return `Only this laptop can connect, because HOST is ${host}. For phones, start again without HOST.`;
}

function named(origin: string, source: string): Reach {
  const isDoubtful = isLoopback(new URL(origin).hostname);
  const advice = isDoubtful ? "Phones cannot reach it." : "It must lead to this laptop in the network of the phones.";
  return { origin, isDoubtful, advice: [`This address comes from ${source}. ${advice}`] };
}

function listOf(subject: string, addresses: readonly LocalAddress[]): string[] {
  const list = addresses.map(({ address, name }) => `${address} (${name})`).join(", ");
  return list === "" ? [] : [`${subject} has ${list}.`];
}
