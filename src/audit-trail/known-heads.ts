import type { EntityManager } from "typeorm";
import type { DatabaseIdentity } from "../event-log/database-identity.js";
import { recordedTimeline } from "./own-entries.js";
import * as store from "./store.js";
import type { Head } from "./trail-entry.js";

/** A head that a failover has lost, and the timeline that had it. */
export interface LostHead extends Head {
  readonly timeline: number;
}

interface KnownHead extends Head {
  /** The database in which this node last saw the head; null if no failover can explain its loss. */
  readonly seenIn: DatabaseIdentity | null;
}

/**
 * The newest entry of each audit trail that this node has written or continued. It is only in memory, where a person who can
 * write to the database cannot change it.
 */
export class KnownHeads {
  private readonly heads = new Map<string, KnownHead>();

  /** Call it after the commit. From then on, only a timeline later than that of `seenIn` can explain a loss. */
  remember(scopeId: string, { number, hash }: Head, seenIn: DatabaseIdentity | null): void {
    this.heads.set(scopeId, { number, hash, seenIn });
  }

  has(scopeId: string): boolean {
    return this.heads.has(scopeId);
  }

  /**
   * Returns null if the audit trail still contains the known head, and this head if a failover has lost it. Otherwise throws, so
   * that a rewritten audit trail is neither extended nor signed. `now` must have been read in `tx`, like `head`.
   */
  async check(
    tx: EntityManager,
    scopeId: string,
    now: DatabaseIdentity | null,
    head?: Head | null,
  ): Promise<LostHead | null> {
    const known = this.heads.get(scopeId);
    if (!known) return null;
    const hash = head?.number === known.number ? head.hash : await store.hashAt(tx, scopeId, known.number);
    if (hash?.equals(known.hash)) return null;
    const timeline = earlierTimeline(known.seenIn, now);
    const lost = timeline === null ? null : { number: known.number, hash: known.hash, timeline };
    if (lost && (await endedBefore(tx, scopeId, lost))) return lost;
    this.remember(scopeId, known, null); // a later failover must not excuse this
    throw new Error(
      `The audit trail of conference ${scopeId} was rewritten: entry ${known.number} no longer has the hash ${known.hash.toString("hex")}. The server neither extends nor signs it.`,
    );
  }
}

/** Returns the timeline of `before` if `now` is the same database on a later timeline, otherwise null. */
function earlierTimeline(before: DatabaseIdentity | null, now: DatabaseIdentity | null): number | null {
  if (!before?.timeline || !now?.timeline) return null;
  const isSame = before.cluster === now.cluster && before.database === now.database;
  return isSame && before.timeline < now.timeline ? before.timeline : null;
}

/**
 * Returns whether the audit trail ended before the lost entry when the timeline changed. A failover only cuts off the end, so
 * another entry can have this number only if a node has recorded the new timeline before it.
 */
async function endedBefore(tx: EntityManager, scopeId: string, lost: LostHead): Promise<boolean> {
  const head = await store.headOf(tx, scopeId);
  if (!head || head.number < lost.number) return true;
  return ((await recordedTimeline(tx, scopeId, lost.number)) ?? 0) > lost.timeline;
}
