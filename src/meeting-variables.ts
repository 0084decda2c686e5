/** The part of the configuration that belongs to `rotunda meeting`, which serves a local network from one laptop. */
import { resolve } from "node:path";
import { dataFolder } from "./data-folder.js";
import { type Encryption, isLoopback } from "./platform/http/network.js";

export const DEMO_DATA_DIR = ".data";

/** These replace the usual defaults with MEETING=on. */
export const MEETING_DEFAULTS = {
  HOST: "0.0.0.0",
  // Not the port of the demo: on macOS both servers could listen on it, and the demo would get the link to the form.
  PORT: "4400",
  // Not inside the folder of the demo, which people delete to start afresh.
  DATA_DIR: ".meeting",
  DRAIN_SECONDS: "0",
} as const;

export interface MeetingSettings {
  /** The host name or IPv4 address for phones; null if the server chooses it. */
  readonly address: string | null;
  /** The paths of the certificate and its private key; null unless the operator brings them. */
  readonly tls: { readonly certificateFile: string; readonly keyFile: string } | null;
}

type TextVariable = "MEETING_ADDRESS" | "MEETING_CERTIFICATE" | "MEETING_KEY" | "PUBLIC_URL" | "DATABASE_URL";
/** Each of them is valid by itself. */
type MeetingVariables = Partial<Record<TextVariable, string | undefined>> &
  Record<"NODE_ENV" | "HOST" | "DATA_DIR" | "DEMO" | "MEETING_UNENCRYPTED", string>;

export function meetingSettings(env: MeetingVariables): MeetingSettings {
  const { MEETING_ADDRESS: address, MEETING_CERTIFICATE: certificate, MEETING_KEY: key } = env;
  return {
    address: address?.toLowerCase() ?? null,
    tls: certificate && key ? { certificateFile: resolve(certificate), keyFile: resolve(key) } : null,
  };
}

export function meetingEncryption(env: MeetingVariables): Encryption {
  if (env.MEETING_UNENCRYPTED === "on") return "none";
  if (env.MEETING_CERTIFICATE) return "certificate";
  return env.PUBLIC_URL ? "proxy" : "self-signed";
}

/** Reports the variables that do not fit a meeting, or each other. */
export function checkMeetingVariables(
  env: MeetingVariables,
  report: (variable: string, message: string) => void,
): void {
  if (env.NODE_ENV === "production")
    report("NODE_ENV", "must not be production for a meeting, which creates its own keys and database");
  if (env.DATABASE_URL)
    report(
      "DATABASE_URL",
      "must not be set for a meeting, which needs a database of its own; remove it, and name an installed PostgreSQL in MEETING_DATABASE_URL if you use one",
    );
  if (dataFolder(env.DATA_DIR) === dataFolder(DEMO_DATA_DIR))
    report("DATA_DIR", "is the folder of the demo; for a meeting, leave it out or name another folder");
  if (env.DEMO === "on") report("DEMO", "must not be on for a meeting: the codes of the demo are public");
  if (env.MEETING_CERTIFICATE && !env.MEETING_KEY)
    report("MEETING_KEY", "is needed with a certificate; name the file of its private key with --key");
  if (env.MEETING_KEY && !env.MEETING_CERTIFICATE)
    report("MEETING_CERTIFICATE", "is needed with a private key; name its file with --certificate");
  if (env.MEETING_ADDRESS && env.PUBLIC_URL)
    report("MEETING_ADDRESS", "cannot be set together with PUBLIC_URL; leave out --address or PUBLIC_URL");
  const encryption = meetingEncryption(env);
  if (encryption === "none" && env.MEETING_CERTIFICATE)
    report("MEETING_UNENCRYPTED", "cannot be on with a certificate; leave out --unencrypted or --certificate");
  if (encryption !== "none" && env.PUBLIC_URL && new URL(env.PUBLIC_URL).protocol !== "https:")
    report("PUBLIC_URL", "must be an https URL, because a meeting is encrypted");
  if (encryption === "proxy" && !isLoopback(env.HOST))
    report("HOST", "must be 127.0.0.1 with PUBLIC_URL, so that phones can connect only through your proxy");
}

/** Returns whether this is a host name or a complete IPv4 address, and nothing else. */
export function isHostName(text: string): boolean {
  const url = `http://${text}`;
  const isPlain = /^\w[\w.-]*$/.test(text) && text !== "0.0.0.0";
  return isPlain && URL.canParse(url) && new URL(url).hostname === text.toLowerCase();
}
