import { createPrivateKey, KeyObject, X509Certificate } from "node:crypto";
import { existsSync, readFileSync, rmSync } from "node:fs";
import { isIP } from "node:net";
import { join } from "node:path";
import { ConfigError } from "../../config.js";
import { publishDurably } from "../../platform/sealing/durable-files.js";
import type { TlsIdentity } from "../http-server.js";

/** In KEY_DIR. It has the private key too. */
const FILE = "meeting-certificate.pem";
const DAY_MS = 86_400_000;
/** Apple's systems refuse a certificate of more than 825 days. */
const VALID_DAYS = 820;

/**
 * Returns the self-signed certificate of a meeting, and makes one for `names` if there is none or it has expired. A browser
 * remembers an accepted warning for one certificate. So it stays even if the laptop gets an address that it does not name:
 * the warning is the same then.
 */
export async function ownCertificate(keyDir: string, names: readonly string[], now = new Date()): Promise<TlsIdentity> {
  const path = join(keyDir, FILE);
  if (existsSync(path) && expiryOf(path) < now) rmSync(path);
  if (!existsSync(path)) publishDurably(path, Buffer.from(await makeCertificate(names, now)));
  const pem = readFileSync(path, "utf8");
  return { cert: pem, key: pem };
}

function expiryOf(path: string): Date {
  const pem = readFileSync(path);
  try {
    createPrivateKey(pem);
    return new X509Certificate(pem).validToDate;
  } catch (cause) {
    throw new ConfigError(`The file ${path} is damaged. Delete it and start again; each phone then warns once more.`, {
      cause,
    });
  }
}

/** It is no authority: a phone that trusts it trusts no other server because of it. */
async function makeCertificate(names: readonly string[], now: Date): Promise<string> {
  const x509 = await import("@peculiar/x509");
  const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
  const keys = await crypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const certificate = await x509.X509CertificateGenerator.createSelfSigned({
    name: "CN=Rotunda meeting",
    notBefore: new Date(now.getTime() - DAY_MS),
    notAfter: new Date(now.getTime() + VALID_DAYS * DAY_MS),
    keys,
    signingAlgorithm: algorithm,
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(x509.KeyUsageFlags.digitalSignature, true),
      new x509.ExtendedKeyUsageExtension([x509.ExtendedKeyUsage.serverAuth]),
      new x509.SubjectAlternativeNameExtension(names.map((value) => ({ type: isIP(value) ? "ip" : "dns", value }))),
    ],
  });
  const key = KeyObject.from(keys.privateKey).export({ type: "pkcs8", format: "pem" });
  return `${certificate.toString("pem")}\n${key.toString()}`;
}
