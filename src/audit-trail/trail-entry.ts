import { createHash, randomBytes } from "node:crypto";
import { canonicalJson, type Json } from "../platform/kernel/json.js";

/** Kinds of entries about the audit trail itself. */
export const BEGUN = "TRAIL_BEGUN";
export const TERMS_CHANGED = "TRAIL_TERMS_CHANGED";
export const TIMELINE_CHANGED = "TRAIL_TIMELINE_CHANGED";
export const CLOSED = "TRAIL_CLOSED";

export const FORMAT = "rotunda-trail/2";
/** The timeline of a PostgreSQL cluster that was never promoted. An audit trail that records no timeline is taken to be on it. */
export const FIRST_TIMELINE = 1;
/** The first entry uses this in place of the previous hash. */
export const ZERO_HASH = Buffer.alloc(32);

/**
 * The content of an entry, which is hashed as canonical JSON. Existing entries depend on the names of these
 * properties.
 */
export type EntryContent = {
  readonly scope: string;
  readonly number: number;
  /** The topic of the event and the event's number in it; null for entries about the audit trail itself. */
  readonly topic: string | null;
  readonly topicNumber: number | null;
  /** Number of omitted events between this event and the previous one of its topic in the audit trail. */
  readonly omitted: number;
  readonly kind: string;
  /** Time in RFC 3339, in UTC with microseconds. */
  readonly at: string;
  readonly by: string | null;
  readonly body: Json;
  readonly record: Json;
};

/** An entry with its hash. `text`: the content as canonical JSON. */
export interface ChainedEntry {
  readonly content: EntryContent;
  readonly text: string;
  readonly previous: Buffer;
  readonly hash: Buffer;
}

/** The newest entry of an audit trail. */
export interface Head {
  readonly number: number;
  readonly hash: Buffer;
}

/**
 * Returns the entry with its hash: SHA-256 of the previous hash and the text. The text contains scope and number, and a
 * random value. Without it, people who may see the hash but not the content could find a hidden vote by trying.
 */
export function chainEntry(content: EntryContent, previous: Buffer): ChainedEntry {
  const text = canonicalJson({ ...content, random: randomBytes(16).toString("hex") });
  return { content, text, previous, hash: createHash("sha256").update(previous).update(text, "utf8").digest() };
}
