import { createSocket } from "node:dgram";
import { Resolver } from "node:dns/promises";
import { once } from "node:events";
import type { ServerResponse } from "node:http";
import { afterEach, beforeEach, describe, expect, it } from "@jest/globals";
import { readConfig } from "../../src/config.js";
import { Destinations } from "../../src/extensions/webhooks/destinations.js";
import { postJson } from "../../src/extensions/webhooks/post-json.js";
import { afterAttempt } from "../../src/extensions/webhooks/retry.rules.js";
import { Receiver } from "../support/webhooks.js";

describe("the destinations of webhooks", () => {
  const PRIVATE = `localhost a.localhost. 127.0.0.1 2130706433 0x7f.1 0 10.0.0.1 172.16.0.1 192.168.0.1 169.254.169.254
    100.100.100.200 192.0.0.192 198.18.0.1 224.0.0.1 [::] [::1] [::ffff:127.0.0.1] [::ffff:a9fe:a9fe] [::7f00:1]
    [64:ff9b::a00:1] [2002:7f00:1::] [fd00:ec2::254] [fe80::1]`.split(/\s+/);
  const allowed = (networks: string[], urls: string[]) =>
    urls.filter((url) => !new Destinations(networks).refuses(new URL(url)));

  it("are public addresses with HTTPS", () => {
    const good = ["https://example.org", "https://8.8.8.8", "https://[2606:4700::1]"];
    const bad = ["http://example.org", "http://8.8.8.8", ...PRIVATE.map((host) => `https://${host}`)];
    expect(allowed([], [...good, ...bad])).toEqual(good);
  });

  it("include the allowed networks and no other private ones", () => {
    const good = ["http://10.1.2.3", "https://[::ffff:10.1.0.1]", "http://[fd00:1::5]"];
    const { webhookAllowedNetworks } = readConfig({ WEBHOOK_ALLOWED_NETWORKS: "10.1.0.0/16, fd00:1::/64" });
    expect(allowed([...webhookAllowedNetworks], [...good, "https://10.2.0.1", "http://8.8.8.8"])).toEqual(good);
    expect(() => readConfig({ WEBHOOK_ALLOWED_NETWORKS: "intranet" })).toThrow("must be networks");
  });
});

describe("the request of a webhook", () => {
  const LOOPBACK = ["127.0.0.1/32"];
  let receiver: Receiver;
  beforeEach(async () => void (receiver = await new Receiver().open()));
  afterEach(() => receiver.close());
  const post = (destinations: Destinations, url: string) =>
    postJson(destinations, { url: new URL(url), headers: {}, body: "{}" }, new AbortController().signal);

  it("goes to the address that was checked, and is refused once the name points to a private one", async () => {
    let address = [127, 0, 0, 1];
    const nameServer = createSocket("udp4", (query, from) =>
      nameServer.send(dnsResponse(query, address), from.port, from.address),
    );
    await once(nameServer.bind(0, "127.0.0.1").unref(), "listening");
    const dns = new Resolver();
    dns.setServers([`127.0.0.1:${nameServer.address().port}`]);
    // Only this name server knows the host, so a second lookup by the system would fail.
    const host = `receiver.example:${receiver.port}`;
    const destinations = new Destinations(LOOPBACK, dns);
    expect(await post(destinations, `http://${host}`)).toMatchObject({ status: 204 });
    expect(await post(new Destinations([], dns), `https://${host}`)).toEqual({ failure: "ADDRESS_REFUSED" });
    address = [127, 0, 0, 2];
    expect(await post(destinations, `http://${host}`)).toEqual({ failure: "ADDRESS_REFUSED" });
    expect(receiver.requests.map(({ headers }) => headers["host"])).toEqual([host]);
    nameServer.close();
  });

  it.each<[string, (response: ServerResponse) => unknown, object]>([
    ["a redirect", (response) => response.writeHead(307, { location: "/next" }).end(), { status: 307 }],
    ["endless", (response) => response.write("a"), { status: 200 }],
    [
      "a request to wait",
      (response) => response.writeHead(429, { "retry-after": "90" }).end(),
      { retryAfterSeconds: 90 },
    ],
    [
      "another protocol",
      (response) => response.writeHead(101, { connection: "upgrade", upgrade: "a" }).end(),
      { failure: "CONNECTION_FAILED" },
    ],
  ])("ends if the response is %s", async (_name, respond, expected) => {
    receiver.status = null;
    const result = post(new Destinations(LOOPBACK), receiver.url);
    await receiver.until(1);
    respond(receiver.requests[0]!.response);
    expect(await result).toMatchObject(expected);
    expect(receiver.requests).toHaveLength(1);
  });

  it("is repeated after a redirect, not after 410, and waits for Retry-After at most an hour", () => {
    const results = [{ status: 307 }, { status: 410 }, { status: 429, retryAfterSeconds: Infinity }];
    expect(results.map((result) => afterAttempt(1, result).pauseSeconds)).toEqual([5, null, 3_600]);
  });
});

/** Answers a query for an A record with the address, and other queries with no record (RFC 1035). */
function dnsResponse(query: Buffer, address: number[]): Buffer {
  const question = query.subarray(12, query.indexOf(0, 12) + 5);
  const isA = question.at(-3) === 1;
  const header = [...query.subarray(0, 2), 0x81, 0x80, 0, 1, 0, Number(isA), 0, 0, 0, 0];
  return Buffer.from([...header, ...question, ...(isA ? [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, ...address] : [])]);
}
