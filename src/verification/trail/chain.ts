import type { KeyObject } from "node:crypto";
import { canonical, isObject, type JsonObject, parseJson, sha256, toText, type Value } from "./canonical.js";
import type { Findings } from "./findings.js";
import { type KeptHead, keyOf, readHead, sameKey } from "./heads.js";

const BEGUN = "TRAIL_BEGUN";
const TERMS_CHANGED = "TRAIL_TERMS_CHANGED";
const TIMELINE_CHANGED = "TRAIL_TIMELINE_CHANGED";
const CLOSED = "TRAIL_CLOSED";
/** The members of an entry in each format. `random` prevents that a hash reveals its content to people who can guess it. */
const MEMBERS: { readonly [format: string]: string } = {
  "rotunda-trail/1": "at,body,by,kind,number,omitted,record,scope,topic,topicNumber",
  "rotunda-trail/2": "at,body,by,kind,number,omitted,random,record,scope,topic,topicNumber",
};
/** Entries of this time span need no signed head yet, because a server may have crashed just before signing. */
const MAXIMUM_UNSIGNED_SECONDS = 180;
const MOMENT = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/;

/** An entry as stored in the database or in an export. */
export interface StoredEntry {
  readonly text: string;
  readonly hash: string;
  /** The hash of the previous entry. Only the database stores it. */
  readonly previous?: string;
  /** Values that the database also stores in columns. They must match the text. */
  readonly columns?: { readonly [member: string]: Value };
}

/**
 * Verifies the entries of one audit trail in their order. Stores only the newest entry and the newest number of each
 * topic, so that memory does not grow with the number of entries.
 */
export class Chain {
  number = -1;
  hash = "0".repeat(64);
  heads = 0;
  closed = false;
  omitted = new Set<string>();
  /** The summary of older rows in the first entry. */
  existed: JsonObject = {};
  /** True if at least one entry cannot be read. The tables are then not compared. */
  unreadable = false;
  private readonly topics = new Map<string, { number: number; at: string }>();
  private beginnings = new Map<string, number>();
  /** Hashes of heads that were kept, by entry number, until the entry is verified. */
  private readonly keptHashes = new Map<number, string[]>();
  /** The newest entry with a valid signed head, and its time. */
  private signed = { number: -1, at: "" };
  private at = "";
  private began = "";
  private format = "rotunda-trail/1";

  constructor(
    readonly scope: string,
    private key: KeyObject | null,
    since: readonly KeptHead[],
    private readonly findings: Findings,
  ) {
    for (const { number, hash } of since) this.keptHashes.set(number, [...(this.keptHashes.get(number) ?? []), hash]);
    for (const kept of since)
      if (kept.scope !== null && kept.scope !== scope)
        findings.add(`The earlier head belongs to another conference, ${kept.scope}.`);
  }

  entry({ text, hash, previous, columns }: StoredEntry): void {
    const position = this.number + 1;
    const content = parseJson(text);
    const kind = isObject(content) ? toText(content["kind"]) : "unreadable";
    const report = (what: string): void => this.findings.add(`Entry ${position} (${kind}): ${what}`);
    if (previous !== undefined && previous !== this.hash) report("it does not follow the previous entry.");
    if (sha256(Buffer.from(this.hash, "hex"), text) !== hash)
      report("its hash does not match the previous hash and its content.");
    this.number = position;
    this.hash = hash;
    for (const kept of this.keptHashes.get(position) ?? [])
      if (kept !== hash) report("it differs from the earlier head that was kept: the audit trail was rewritten.");
    this.keptHashes.delete(position);
    if (this.closed) report("it comes after the closing entry.");
    if (isObject(content) && (kind === BEGUN || kind === TERMS_CHANGED)) this.readFormat(content["body"]!, report);
    if (!isObject(content) || Object.keys(content).sort().join() !== MEMBERS[this.format]) {
      this.unreadable = true;
      return report("its content does not have the format of an entry.");
    }
    if (canonical(content) !== text) report("its content is not in canonical form.");
    if (content["scope"] !== this.scope) report(`it belongs to another conference, ${toText(content["scope"])}.`);
    if (content["number"] !== position) report(`its content has the number ${toText(content["number"])}.`);
    for (const [member, value] of Object.entries(columns ?? {}))
      if (canonical(value) !== canonical(content[member] ?? null))
        report(`the column "${member}" has the value ${canonical(value)}, which differs from its content.`);
    if (position === 0) this.begin(content, report);
    else if (kind === BEGUN) report("only the first entry may have this kind.");
    if (kind === TERMS_CHANGED) this.readTerms(content["body"]!);
    if (kind === TIMELINE_CHANGED && content["topic"] === null) this.noteTimeline(content);
    if (kind === CLOSED && content["topic"] === null) this.closed = true;
    this.follow(content, report);
  }

  /**
   * Verifies the signed head of the current entry. `columns`: the hash and time that the database stores with the
   * head.
   */
  head(jws: string, at: number, columns?: { readonly hash: string; readonly at: string }): void {
    this.heads += 1;
    const report = (what: string): void => this.findings.add(`The head at entry ${at} ${what}.`);
    if (!this.key) return report("cannot be checked, because there is no key");
    const head = readHead(jws, this.key);
    if (typeof head === "string") return report(head);
    if (head.scope !== this.scope) report("is signed for another conference");
    if (head.number !== at || head.number > this.number)
      return report(`signs entry ${head.number}, which does not exist`);
    if (head.hash !== this.hash)
      return report("signs a different hash than the entry has: the audit trail was rewritten");
    if (columns && (columns.hash !== head.hash || columns.at !== head.at))
      report("is stored with a different hash or time than it signs");
    this.signed = { number: at, at: this.at };
  }

  end(): void {
    if (this.number < 0) this.findings.add("The audit trail has no first entry.");
    this.requireHeads();
    for (const number of this.keptHashes.keys())
      this.findings.add(
        `The earlier head that was kept refers to entry ${number}, but the audit trail ends at entry ${this.number}: its end is missing.`,
      );
  }

  /**
   * Reports entries at the end that no signed head covers. The server signs a head every minute and after each
   * decision.
   */
  private requireHeads(): void {
    const first = this.signed.number + 1;
    if (first > this.number) return;
    const seconds = (Date.parse(this.at) - Date.parse(this.signed.at || this.began)) / 1_000;
    const start = this.signed.at ? "the last signed entry" : "the first entry";
    const what = first === this.number ? `entry ${first}` : `entries ${first} to ${this.number}`;
    if (seconds > MAXIMUM_UNSIGNED_SECONDS)
      this.findings.add(
        `No signed head covers ${what}, although the newest entry is ${Math.round(seconds)} seconds later than ${start}.`,
      );
    else this.findings.note(`No signed head covers ${what} yet.`);
  }

  private begin({ kind, body }: JsonObject, report: (what: string) => void): void {
    if (kind !== BEGUN || !isObject(body)) return report(`the audit trail does not begin with ${BEGUN}.`);
    const named = keyOf(body["key"]);
    if (!named) report("it contains no valid key.");
    else if (!this.key) {
      this.findings.note(
        "The heads were checked with the key in the first entry. Use --key with a key from another source: a person who can replace the whole audit trail can also replace this key.",
      );
      this.key = named;
    } else if (!sameKey(named, this.key))
      report("it contains another key than the one that is used to check the heads.");
    this.readTerms(body);
    if (Array.isArray(body["beginnings"]))
      this.beginnings = new Map(
        body["beginnings"].filter(isObject).map((one) => [toText(one["topic"]), Number(one["from"])]),
      );
    if (isObject(body["existed"])) this.existed = body["existed"];
  }

  /** A later version of the server can continue a chain in a newer format, but never in an older one. */
  private readFormat(body: Value, report: (what: string) => void): void {
    const format = isObject(body) ? toText(body["format"] ?? this.format) : this.format;
    if (!(format in MEMBERS) || format < this.format) return report(`its format, ${format}, is unknown or too old.`);
    this.format = format;
  }

  /** The entry explains a loss but excuses none: a kept head that the audit trail no longer contains stays a finding. */
  private noteTimeline({ at, body }: JsonObject): void {
    const { timeline, previousTimeline, lostHead } = isObject(body) ? body : ({} as JsonObject);
    if (previousTimeline === null && lostHead === null) {
      this.findings.note(
        `Entry ${this.number}: at ${toText(at)}, PostgreSQL was on timeline ${toText(timeline)}. Earlier entries name none, so the last failover or restore may be older than this audit trail.`,
      );
      return;
    }
    const loss = isObject(lostHead)
      ? `Changes were lost: a server had written the audit trail up to ${toText(lostHead["number"])}:${toText(lostHead["hash"])}.`
      : "Changes before this time may have been lost. Use --since with a head that was kept.";
    this.findings.note(
      `Entry ${this.number}: at ${toText(at)}, PostgreSQL was on a new timeline, ${toText(timeline)}, as after a failover or a restore. ${loss}`,
    );
  }

  private readTerms(body: Value): void {
    if (isObject(body) && Array.isArray(body["omitted"])) this.omitted = new Set(body["omitted"].map(String));
  }

  /**
   * Checks that the event numbers of a topic have no gaps except for omitted events. Also notes if its times go
   * backwards.
   */
  private follow({ topic, topicNumber, omitted, at }: JsonObject, report: (what: string) => void): void {
    if (typeof at !== "string" || !MOMENT.test(at)) return report("its time is not a time in UTC with microseconds.");
    this.at = at;
    this.began ||= at;
    if (topic === null && topicNumber === null && omitted === 0) return;
    if (typeof topic !== "string" || typeof topicNumber !== "number" || typeof omitted !== "number")
      return report("it does not refer to an event.");
    if (omitted !== 0 && this.omitted.size === 0)
      report("it says that events were omitted, but no event kinds are omitted.");
    const before = this.topics.get(topic);
    const next = (before?.number ?? (this.beginnings.get(topic) ?? 1) - 1) + 1;
    if (topicNumber < next) report(`event ${topicNumber} of its topic follows event ${next - 1}.`);
    else if (topicNumber !== next + omitted)
      report(
        `events ${next} to ${topicNumber - 1} of its topic are missing, or the number of omitted events is wrong.`,
      );
    if (before && at < before.at)
      this.findings.note(
        `Entry ${this.number} has an earlier time than the previous entry of its topic: the clock was set back.`,
      );
    this.topics.set(topic, { number: topicNumber, at });
  }
}
