import { readAddress } from "../../domain/conference/contacts/address.rules.js";

export interface MailSettings {
  readonly server: SmtpAddress;
  /** Null: the user signs in with a password. */
  readonly oauth: OAuthSettings | null;
  readonly sender: Mailbox;
  readonly replyTo: Mailbox | null;
  /** The most mails in a minute, of all nodes together; null for no limit. */
  readonly rate: number | null;
  /** The origin of the web app, with which every link begins. */
  readonly origin: string;
}

export interface SmtpAddress {
  readonly host: string;
  readonly port: number;
  readonly tls: "implicit" | "starttls" | "off";
  /** With OAuth 2, `pass` is empty. */
  readonly login: { readonly user: string; readonly pass: string } | null;
}

export interface OAuthSettings {
  readonly tokenUrl: string;
  readonly clientId: string;
  readonly clientSecret: string;
  readonly refreshToken: string | null;
  readonly scope: string | null;
}

export interface Mailbox {
  readonly name: string;
  readonly address: string;
}

/**
 * Reads SMTP_URL; null if it is not valid. Mails contain links that sign in, so only the own machine and `?tls=off` do without
 * TLS, and `?tls=on` asks for it on the own machine too. No other option is accepted: those of nodemailer could write mails to the log.
 */
export function readSmtpUrl(text: string, isLoopback: (host: string) => boolean): SmtpAddress | null {
  if (!URL.canParse(text)) return null;
  const { protocol, hostname, port, username, password, pathname, search, hash } = new URL(text);
  const isImplicit = protocol === "smtps:";
  if ((!isImplicit && protocol !== "smtp:") || hostname === "" || pathname.length > 1 || hash !== "") return null;
  if (search !== "" && (isImplicit || !/^\?tls=(on|off)$/.test(search))) return null;
  if (username === "" && password !== "") return null;
  const host = hostname.replaceAll(/[[\]]/g, "");
  const withoutImplicit = search === "?tls=off" || (search === "" && isLoopback(host)) ? "off" : "starttls";
  try {
    return {
      host,
      port: Number(port || (isImplicit ? 465 : 587)),
      tls: isImplicit ? "implicit" : withoutImplicit,
      login: username === "" ? null : { user: decodeURIComponent(username), pass: decodeURIComponent(password) },
    };
  } catch {
    return null; // a % that begins no escape
  }
}

/** Reads SMTP_FROM or SMTP_REPLY_TO, an address with or without a name; null if it is not valid. */
export function readSender(text: string): Mailbox | null {
  const address = readAddress(text);
  const name = text.slice(0, Math.max(text.indexOf("<"), 0)).trim();
  return address === null ? null : { name: name.replace(/^"(.*)"$/, "$1"), address };
}

/** The name for EHLO. RFC 5321 puts an IP address in brackets. */
export function greetingName(origin: string): string {
  const { hostname } = new URL(origin);
  return /^[\d.]+$/.test(hostname) ? `[${hostname}]` : hostname.replace("[", "[IPv6:");
}
