/** The entries about the audit trail itself. */
import type { EntityManager } from "typeorm";
import type { Json } from "../platform/kernel/json.js";
import * as store from "./store.js";
import type { TrailTerms } from "./terms.js";
import { BEGUN, FIRST_TIMELINE, FORMAT, type Head, TERMS_CHANGED, TIMELINE_CHANGED } from "./trail-entry.js";

export interface OwnEntry {
  readonly kind: string;
  readonly body: Json;
}

/** What a node knows about a locked audit trail. */
export interface TrailState {
  readonly scopeId: string;
  /** Null if the audit trail is empty. */
  readonly head: Head | null;
  /** The timeline of PostgreSQL; null if the host does not show it. */
  readonly timeline: number | null;
  /** The head that this node knew on an earlier timeline, if it is gone. */
  readonly lost: (Head & { readonly timeline: number }) | null;
}

/**
 * Returns the entries that must come before the next event: the first entry, or those that record another format, another list
 * of omitted event kinds, or another timeline.
 */
export async function dueEntries(tx: EntityManager, terms: TrailTerms, state: TrailState): Promise<OwnEntry[]> {
  const { scopeId, head, timeline, lost } = state;
  const omitted = [...terms.events.values()].flatMap(({ kind, isOmitted }) => (isOmitted ? [kind] : [])).sort();
  const current = { format: FORMAT, omitted, software: terms.software };
  if (!head) {
    const body = {
      ...current,
      timeline,
      key: { ...(await terms.signer.key()) },
      beginnings: await store.beginningsOf(tx, scopeId),
      existed: await terms.existingRows(tx, scopeId),
    };
    return [{ kind: BEGUN, body }, ...(lost ? [timelineEntry(state, lost.timeline)] : [])];
  }
  const entries: OwnEntry[] = [];
  const recorded = await store.newestBody(tx, scopeId, [BEGUN, TERMS_CHANGED], head.number);
  // This entry comes first, because all later ones have the new format.
  if (recorded?.format !== FORMAT || recorded.omitted?.join() !== omitted.join())
    entries.push({ kind: TERMS_CHANGED, body: current });
  const previous = await recordedTimeline(tx, scopeId, head.number);
  if (timeline === null || timeline === (previous ?? FIRST_TIMELINE)) return entries;
  return [...entries, timelineEntry(state, previous)];
}

/** Returns the newest timeline that the entries up to this number record; null if they record none. */
export async function recordedTimeline(tx: EntityManager, scopeId: string, upTo: number): Promise<number | null> {
  return (await store.newestBody(tx, scopeId, [BEGUN, TIMELINE_CHANGED], upTo))?.timeline ?? null;
}

function timelineEntry({ timeline, lost }: TrailState, previousTimeline: number | null): OwnEntry {
  const lostHead = lost && { number: lost.number, hash: lost.hash.toString("hex") };
  return { kind: TIMELINE_CHANGED, body: { timeline, previousTimeline, lostHead } };
}
