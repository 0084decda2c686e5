import { type Channel, PolledSource } from "../../event-log/subscription.types.js";
import type { Database } from "../../platform/database/database.js";
import { IRRELEVANT_KINDS } from "./irrelevant-kinds.js";

/** The pause after sending is this many times its duration, so that a long queue takes a small share of the server. */
const PAUSE_FACTOR = 10;
const LONGEST_PAUSE_MS = 5_000;

interface Follower {
  readonly roundTableId: string;
  readonly channel: Channel;
  /** Of the desk that the client has; null before the first message. */
  revision: string | null;
}

// Claims, requests and drafts have no events, and the round table has no reason to learn of them.
const REVISIONS = `
  SELECT id, md5(concat_ws('/',
    (SELECT seq FROM live_event WHERE topic_id = t.id AND kind <> ALL($2) ORDER BY seq DESC LIMIT 1),
    (SELECT max(saved_at) FROM translation WHERE round_table_id = t.id),
    (SELECT count(*) FROM translation_request WHERE round_table_id = t.id),
    (SELECT string_agg(concat(participation_id, subject_id, part, locale), '' ORDER BY participation_id) FROM translation_claim
     WHERE round_table_id = t.id AND ends_at > now()),
    (SELECT string_agg(locale, '' ORDER BY participation_id) FROM reading_language WHERE round_table_id = t.id),
    (SELECT string_agg(participation_id::text, '' ORDER BY participation_id) FROM translator WHERE round_table_id = t.id),
    (SELECT concat(c.state, c.working_languages) FROM round_table r JOIN conference c ON c.id = r.conference_id WHERE r.id = t.id)
  )) AS revision FROM unnest($1::uuid[]) AS t(id)`;

/** Serves the subscriptions to translation desks of this node. One cheap statement finds those that may have changed. */
export class DeskFeed {
  private readonly followers = new Set<Follower>();
  /** By `performance.now()`. */
  private nextCheckAt = 0;

  constructor(private readonly database: Database) {}

  sourceFor(roundTableId: string): PolledSource {
    return new PolledSource((channel) => {
      const follower: Follower = { roundTableId, channel, revision: null };
      this.followers.add(follower);
      return () => void this.followers.delete(follower);
    });
  }

  /** Calls must not overlap. A message that a client cannot receive now is made again by a later call. */
  async check(): Promise<void> {
    if (this.followers.size === 0 || performance.now() < this.nextCheckAt) return;
    const startedAt = performance.now();
    const followers = [...this.followers];
    const ids = [...new Set(followers.map(({ roundTableId }) => roundTableId))];
    const rows: { id: string; revision: string }[] = await this.database.read((tx) =>
      tx.query(REVISIONS, [ids, IRRELEVANT_KINDS]),
    );
    const revisions = new Map(rows.map(({ id, revision }) => [id, revision]));
    // All start to render in the same turn of the event loop, so colleagues share one reading of the queue.
    await Promise.all(
      followers.map(async (follower) => {
        const revision = revisions.get(follower.roundTableId)!;
        const { channel } = follower;
        if (revision !== follower.revision && channel.isReady() && (await channel.send({}, revision)))
          follower.revision = revision;
      }),
    );
    const now = performance.now();
    this.nextCheckAt = now + Math.min((now - startedAt) * PAUSE_FACTOR, LONGEST_PAUSE_MS);
  }
}
