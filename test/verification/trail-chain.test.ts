// Covers: audit-trail/ verification/
import { describe, expect, it } from "@jest/globals";
import { generateKeyPairSync, type KeyObject } from "node:crypto";
import { canonical, type JsonObject, sha256, type Value } from "../../src/verification/trail/canonical.js";
import { Chain } from "../../src/verification/trail/chain.js";
import { Findings } from "../../src/verification/trail/findings.js";
import type { KeptHead } from "../../src/verification/trail/heads.js";
import { canonicalJson, type Json } from "../../src/platform/kernel/json.js";
import fc from "../support/fast-check.js";

const SCOPE = "018f0000-0000-7000-8000-000000000001";
const TOPIC = "018f0000-0000-7000-8000-000000000002";
const { publicKey } = generateKeyPairSync("ed25519");
const AT = "2026-01-01T00:00:00.000000Z";

const first = (body: JsonObject = {}): JsonObject => ({
  scope: SCOPE,
  number: 0,
  topic: null,
  topicNumber: null,
  omitted: 0,
  kind: "TRAIL_BEGUN",
  at: AT,
  by: null,
  record: null,
  body: { format: "rotunda-trail/1", key: publicKey.export({ format: "jwk" }) as JsonObject, omitted: [], ...body },
});
const entry = (number: number, topicNumber: number, change: JsonObject = {}): JsonObject => ({
  scope: SCOPE,
  number,
  topic: TOPIC,
  topicNumber,
  omitted: 0,
  kind: "EVENT",
  at: AT,
  by: null,
  body: {},
  record: null,
  ...change,
});

/** Returns the findings in a chain with correct hashes, whatever its entries contain. */
function findingsIn(
  contents: readonly JsonObject[],
  { key = publicKey, since = [], jws }: { key?: KeyObject | null; since?: KeptHead[]; jws?: string } = {},
): string {
  const findings = new Findings();
  const chain = new Chain(SCOPE, key, since, findings);
  for (const content of contents) {
    const text = canonical(content);
    chain.entry({ text, hash: sha256(Buffer.from(chain.hash, "hex"), text) });
  }
  if (jws) chain.head(jws, chain.number);
  chain.end();
  return findings.findings.join("\n");
}

describe("a chain with correct hashes", () => {
  it("has no findings if its entries are in order", () => {
    expect(findingsIn([first(), entry(1, 1), entry(2, 2)])).toBe("");
    expect(findingsIn([first({ omitted: ["X"] }), entry(1, 1), entry(2, 5, { omitted: 3 })])).toBe("");
    for (const omitted of [0, 2, 4])
      expect(findingsIn([first({ omitted: ["X"] }), entry(1, 1), entry(2, 5, { omitted })])).toMatch(
        /are missing, or the number/,
      );
    expect(findingsIn([first(), entry(1, 1), entry(2, 5, { omitted: 3 })])).toMatch(/no event kinds are omitted/);
    expect(findingsIn([first({ beginnings: [{ topic: TOPIC, from: 7 }] }), entry(1, 7)])).toBe("");
  });

  it.each<[string, readonly JsonObject[], RegExp]>([
    ["no entry at all", [], /has no first entry/],
    [
      "no head, although heads are signed every minute",
      [first(), entry(1, 1, { at: AT.replace(/T\d\d/, "T23") })],
      /No signed head covers entries 0 to 1, /,
    ],
    ["unknown members", [first(), entry(1, 1, { more: 1 })], /not have the format of an entry/],
    ["another conference", [first(), entry(1, 1, { scope: TOPIC })], /belongs to another conference/],
    ["another number inside", [first(), entry(2, 1)], /has the number 2/],
    ["a second first entry", [first(), { ...first(), number: 1 }], /only the first entry may have this kind/],
    ["no first entry", [entry(0, 1)], /does not begin with/],
    ["no key in the first entry", [first({ key: null })], /contains no valid key/],
    ["a topic's number twice", [first(), entry(1, 1), entry(2, 1)], /event 1 of its topic follows event 1/],
    ["a topic's number left out", [first(), entry(1, 1), entry(2, 3)], /events 2 to 2 of its topic are missing/],
    ["a topic that does not begin with 1", [first(), entry(1, 2)], /events 1 to 1 of its topic are missing/],
    ["a time without microseconds", [first(), entry(1, 1, { at: "2026-01-01T00:00:00Z" })], /not a time in UTC/],
    ["half an event", [first(), entry(1, 1, { topic: null })], /does not refer to an event/],
  ])("has a finding with %s", (_what, contents, sentence) => {
    expect(findingsIn(contents)).toMatch(sentence);
  });

  it("can be continued in the format with random values, but not without them afterwards", () => {
    const random = "00112233445566778899aabbccddeeff";
    const newer = { format: "rotunda-trail/2", omitted: [] };
    const change = { ...first(), number: 1, kind: "TRAIL_TERMS_CHANGED", body: newer };
    expect(findingsIn([{ ...first(newer), random }, entry(1, 1, { random })])).toBe("");
    expect(findingsIn([first(), { ...change, random }, entry(2, 1, { random })])).toBe("");
    expect(findingsIn([first(), { ...change, random }, entry(2, 1)])).toMatch(/Entry 2 .* not have the format/);
    expect(findingsIn([first(), entry(1, 1, { random })])).toMatch(/Entry 1 .* not have the format/);
    const older = { ...change, number: 1, body: { ...newer, format: "rotunda-trail/1" }, random };
    expect(findingsIn([{ ...first(newer), random }, older])).toMatch(/is unknown or too old/);
    expect(findingsIn([first({ format: "rotunda-trail/9" })])).toMatch(/is unknown or too old/);
  });

  it("has a finding if it names another key than the given one", () => {
    const { publicKey: other } = generateKeyPairSync("ed25519");
    expect(findingsIn([first()], { key: other })).toMatch(/contains another key/);
    expect(findingsIn([first()], { key: null })).toBe("");
  });

  it("has a finding if a head cannot be checked or belongs to another conference", () => {
    expect(findingsIn([first({ key: null })], { key: null, jws: "a.b.c" })).toMatch(/there is no key/);
    const hash = sha256(Buffer.alloc(32), canonical(first()));
    expect(findingsIn([first()], { since: [{ scope: TOPIC, number: 0, hash }] })).toMatch(
      /head belongs to another conference/,
    );
    expect(findingsIn([first()], { since: [{ scope: SCOPE, number: 0, hash }] })).toBe("");
  });

  it("has no finding if the clock was set back", () => {
    expect(findingsIn([first(), entry(1, 1), entry(2, 2, { at: "2025-01-01T00:00:00.000000Z" })])).toBe("");
  });
});

describe("canonical JSON", () => {
  it("is the same in the server and in the verifier, and parses to the same value", async () => {
    await fc.assert(
      fc.property(fc.jsonValue({ noUnicodeString: false }), (value) => {
        const text = canonical(value as Value);
        expect(canonicalJson(value as Json)).toBe(text);
        expect(canonical(JSON.parse(text) as Value)).toBe(text);
      }),
      { numRuns: 150 },
    );
  });

  it("orders members by their UTF-16 code units and writes numbers as RFC 8785 does", () => {
    const value = { "\u20ac": 1, "\r": 2, "\ufb33": 3, "1": 4, "\ud83d\ude00": 5, "\u0080": 6, "\u00f6": 7 };
    expect(canonical(value)).toBe('{"\\r":2,"1":4,"\u0080":6,"ö":7,"€":1,"😀":5,"\ufb33":3}');
    expect(canonical([333333333.33333329, 1e30, 4.5, 2e-3, 1e-27, -0])).toBe(
      "[333333333.3333333,1e+30,4.5,0.002,1e-27,0]",
    );
  });
});
