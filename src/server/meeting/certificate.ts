import { createPrivateKey, X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { isIP } from "node:net";
import { createSecureContext } from "node:tls";
import { type Config, ConfigError } from "../../config.js";
import { isHostName } from "../../meeting-variables.js";
import { isLoopback } from "../../platform/http/network.js";

/** A certificate with its chain and its private key, both as PEM. */
export interface Certificate {
  readonly cert: string;
  readonly key: string;
  /** The name under which phones reach the server. The certificate covers it. */
  readonly hostName: string;
  readonly expiresAt: Date;
}

/** Returns the certificate of a meeting; null if there is none. Throws `ConfigError` if it cannot be used. */
export function readCertificate({ meeting, publicOrigin }: Config, now: Date = new Date()): Certificate | null {
  if (!meeting?.tls) return null;
  const { certificateFile, keyFile } = meeting.tls;
  const cert = readText(certificateFile, "certificate");
  const key = readText(keyFile, "private key");
  const parsed = attempt(() => new X509Certificate(cert), `The file ${certificateFile} has no certificate as PEM.`);
  const privateKey = attempt(
    () => createPrivateKey(key),
    `The file ${keyFile} has no private key as PEM, or the key has a passphrase.`,
  );
  const subject = `The certificate in ${certificateFile}`;
  if (!parsed.checkPrivateKey(privateKey))
    throw new ConfigError(`${subject} does not belong to the key in ${keyFile}. Use the key that it was made with.`);
  const [startsAt, expiresAt] = [new Date(parsed.validFrom), new Date(parsed.validTo)];
  if (expiresAt < now) throw new ConfigError(`${subject} expired at ${expiresAt.toISOString()}. Get a new one.`);
  if (startsAt > now)
    throw new ConfigError(`${subject} is not valid before ${startsAt.toISOString()}. Check the laptop's clock.`);
  attempt(() => createSecureContext({ cert, key }), `${subject} has too short a key, or a damaged chain.`);
  const wanted = publicOrigin ? new URL(publicOrigin).hostname.replaceAll(/[[\]]/g, "") : meeting.address;
  return { cert, key, expiresAt, hostName: coveredName(parsed, wanted, subject) };
}

/** Without `wanted`, returns the first name that a phone can use. Like browsers, it ignores the common name. */
function coveredName(certificate: X509Certificate, wanted: string | null, subject: string): string {
  const entries = (certificate.subjectAltName ?? "").matchAll(/(?:DNS|IP Address):([^,]+)/g);
  const names = [...entries].map(([, name]) => name!.toLowerCase());
  const covered = `It covers ${names.join(", ") || "no name, because it has no subject alternative name"}.`;
  const name = wanted ?? names.find((one) => isHostName(one) && !isLoopback(one));
  if (name === undefined)
    throw new ConfigError(`${subject} does not say which name phones use. ${covered} Name one with --address.`);
  if (isIP(name) ? certificate.checkIP(name) : certificate.checkHost(name, { subject: "never" })) return name;
  throw new ConfigError(`${subject} does not cover ${name}. ${covered} Use another name or another certificate.`);
}

function readText(path: string, what: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    const reason =
      code === "ENOENT" ? "does not exist" : code === "EISDIR" ? "is a folder" : `cannot be read (${code})`;
    // The path may be the key itself, given in the place of its file.
    throw new ConfigError(`The file of the ${what}${path.includes("-----") ? "" : `, ${path},`} ${reason}.`);
  }
}

function attempt<T>(work: () => T, problem: string): T {
  try {
    return work();
  } catch (cause) {
    throw new ConfigError(problem, { cause });
  }
}
