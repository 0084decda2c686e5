// Covers: server/meeting/
import { X509Certificate } from "node:crypto";
import { mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import "reflect-metadata";
import { afterAll, describe, expect, it } from "@jest/globals";
import { type Config, readConfig } from "../../src/config.js";
import { readCertificate } from "../../src/server/meeting/certificate.js";
import { MeetingNetwork } from "../../src/server/meeting/network.js";
import { ownCertificate } from "../../src/server/meeting/own-certificate.js";
import { makeCertificate, type TestCertificate } from "../support/certificates.js";

type Variables = Record<string, string>;

const folder = mkdtempSync(join(tmpdir(), "rotunda-certificates-"));
afterAll(() => rmSync(folder, { recursive: true }));
const certificate = makeCertificate(folder, "DNS:localhost,DNS:laptop.test,DNS:*.hall.test,IP:192.168.1.20");
const withTls = ({ certificateFile, keyFile }: TestCertificate = certificate): Variables => ({
  MEETING_CERTIFICATE: certificateFile,
  MEETING_KEY: keyFile,
});
const configOf = (variables: Variables): Config => readConfig({ MEETING: "on", ...variables });

describe("the certificate that a meeting makes", () => {
  const inDays = (days: number): Date => new Date(Date.now() + days * 86_400_000);

  it("names the laptop's addresses, is no authority, and keeps its key private", async () => {
    const KEY_DIR = mkdtempSync(join(folder, "keys-"));
    const wifi = { address: "192.168.1.20", family: "IPv4", netmask: "255.255.255.0", mac: "02:00:00:00:00:01" };
    const network = new MeetingNetwork(configOf({ KEY_DIR, MEETING_ADDRESS: "laptop.test" }), () => ({
      wlan0: [wifi as any],
    }));
    const made = new X509Certificate((await network.tlsIdentity())!.cert as string);
    expect(made.subjectAltName).toBe("DNS:laptop.test, IP Address:192.168.1.20, IP Address:127.0.0.1");
    expect([made.ca, made.keyUsage]).toEqual([false, ["1.3.6.1.5.5.7.3.1"]]);
    expect((+made.validToDate - +made.validFromDate) / 86_400_000).toBeLessThanOrEqual(825);
    expect(statSync(join(KEY_DIR, "meeting-certificate.pem")).mode & 0o777).toBe(0o600);
  });

  it("stays in another network until it expires", async () => {
    const keyDir = mkdtempSync(join(folder, "keys-"));
    const first = await ownCertificate(keyDir, ["192.168.1.20"]);
    expect(await ownCertificate(keyDir, ["10.0.0.5"], inDays(800))).toEqual(first);
    const { cert } = await ownCertificate(keyDir, ["10.0.0.5"], inDays(830));
    expect(new X509Certificate(cert as string).checkIP("10.0.0.5")).toBe("10.0.0.5");
    expect(new X509Certificate(cert as string).serialNumber).not.toBe(
      new X509Certificate(first.cert as string).serialNumber,
    );
  });

  it("is named if it is damaged", async () => {
    const keyDir = mkdtempSync(join(folder, "keys-"));
    writeFileSync(join(keyDir, "meeting-certificate.pem"), certificate.cert);
    await expect(ownCertificate(keyDir, [])).rejects.toThrow(/meeting-certificate.pem is damaged. Delete it/);
  });
});

describe("the certificate that an operator brings", () => {
  const wildcard = makeCertificate(folder, "DNS:*.hall.test");
  const read = (variables: Variables, days = 0): string | undefined =>
    readCertificate(configOf({ ...withTls(), ...variables }), new Date(Date.now() + days * 86_400_000))?.hostName;

  it("gives the meeting its address", () => {
    const network = new MeetingNetwork(configOf(withTls()));
    expect([network.publicOrigin(), network.ownOrigin()]).toEqual(Array(2).fill("https://laptop.test:4400"));
  });

  it.each(["laptop.test", "a.hall.test", "192.168.1.20"])("covers %s", (MEETING_ADDRESS) => {
    expect(read({ MEETING_ADDRESS })).toBe(MEETING_ADDRESS);
  });

  it.each<[string, Variables, RegExp]>([
    ["a missing file", { MEETING_CERTIFICATE: join(folder, "none") }, /certificate, .*none, does not exist/],
    ["a folder", { MEETING_KEY: folder }, /private key, .* is a folder/],
    ["a key in the place of its path", { MEETING_KEY: certificate.key }, /^The file of the private key [a-z]/],
    ["a file without a certificate", { MEETING_CERTIFICATE: certificate.keyFile }, /key.pem has no certificate/],
    ["a file without a key", { MEETING_KEY: certificate.certificateFile }, /certificate.pem has no private key/],
    ["another key", { MEETING_KEY: wildcard.keyFile }, /does not belong to the key/],
    ["another name", { MEETING_ADDRESS: "common.test" }, /not cover common.test. It covers localhost, laptop.test/],
    ["another address", { MEETING_ADDRESS: "10.0.0.5" }, /does not cover 10.0.0.5/],
    ["another PUBLIC_URL", { PUBLIC_URL: "https://other.test" }, /does not cover other.test/],
    ["a wildcard without a name", withTls(wildcard), /Name one with --address/],
  ])("is refused for %s", (_name, variables, message) => {
    expect(() => read(variables)).toThrow(message);
  });

  it("is refused after and before its time", () => {
    expect(() => read({}, 3)).toThrow(/expired at \d{4}-.*Get a new one/);
    expect(() => read({}, -1)).toThrow(/is not valid before .*clock/);
  });
});
