import { parseCursor, tagOf } from "../../event-log/cursor.js";
import { type EventFilter, LiveSource, type SubscriptionGrant } from "../../event-log/subscription.types.js";
import type { Database } from "../../platform/database/database.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { rejectArgument } from "../../platform/graphql/input.js";
import { isUuid } from "../../platform/kernel/ids.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { type FeedService, nothingToSubscribeTo } from "./feed.service.js";

/** The most cursors in `after`. A conference has fewer round tables. */
export const MAX_CURSORS = 100;

/** A running subscription to a conference. */
interface Follower {
  readonly viewer: Viewer;
  readonly conferenceId: string;
  readonly filter: EventFilter | undefined;
  /** All round tables that it knows of. More can be created. */
  readonly known: Set<string>;
  /** The round tables that do not admit the viewer or are cancelled, each with the `seq` up to which this is known. */
  readonly outside: Map<string, number>;
  readonly join: (grant: SubscriptionGrant) => void;
}

interface AccessChanges {
  topicId: string;
  head: number;
  events: { seq: number; revokes: string[] | null; rechecks: string[] | null }[] | null;
}

const HEADS = `
  SELECT t.id, l.last_seq::float8 AS head FROM round_table t JOIN live_topic l ON l.topic_id = t.id
  WHERE t.conference_id = $1 AND EXISTS (SELECT FROM participation WHERE conference_id = $1 AND account_id = $2)`;

const ROUND_TABLES = `SELECT id, conference_id AS "conferenceId" FROM round_table WHERE conference_id = ANY($1)`;

const LAST_ADMISSION =
  "SELECT max(seq)::float8 AS seq FROM live_event WHERE topic_id = $1 AND seq > $3 AND $2::uuid = ANY(renews)";

const ACCESS_CHANGES = `
  SELECT l.topic_id AS "topicId", l.last_seq::float8 AS head,
         (SELECT json_agg(json_build_object('seq', seq, 'revokes', cuts, 'rechecks', renews) ORDER BY seq) FROM live_event
          WHERE topic_id = l.topic_id AND seq > w.after AND (cuts IS NOT NULL OR renews IS NOT NULL)) AS events
  FROM unnest($1::uuid[], $2::bigint[]) AS w(topic_id, after) JOIN live_topic l USING (topic_id)`;

/** Subscriptions to all round tables of a conference. Each round table is checked as for a subscription of its own. */
export class ConferenceFeedService {
  private readonly followers = new Set<Follower>();

  constructor(
    private readonly database: Database,
    private readonly feed: FeedService,
  ) {}

  /** Throws NOT_FOUND if no round table of the conference admits the viewer. */
  async conference(
    viewer: Viewer,
    conferenceId: string,
    after: readonly string[],
    filter: EventFilter | undefined,
  ): Promise<LiveSource> {
    const cursors = cursorsByTag(after);
    if (!isUuid(conferenceId)) throw nothingToSubscribeTo();
    // The heads are read before the admissions, so an admission that is not seen yet comes after them.
    const heads: { id: string; head: number }[] = await this.database.read((tx) =>
      tx.query(HEADS, [conferenceId, viewer.accountId]),
    );
    const found = await Promise.all(heads.map(({ id }) => this.grantFor(viewer, id, cursors)));
    const grants = found.flatMap((grant) => (grant ? [{ ...grant, filter }] : []));
    if (grants.length === 0) throw nothingToSubscribeTo();
    const outside = new Map(heads.filter((_head, index) => !found[index]).map(({ id, head }) => [id, head]));
    return new LiveSource({
      grants,
      watch: (join) => {
        const known = new Set(heads.map(({ id }) => id));
        const follower = { viewer, conferenceId: conferenceId.toLowerCase(), filter, known, outside, join };
        this.followers.add(follower);
        return { left: (id, seq) => void outside.set(id, seq), stop: () => void this.followers.delete(follower) };
      },
    });
  }

  /** Adds round tables to the subscriptions of people whom they have admitted meanwhile. Two queries serve all. */
  async followNewAdmissions(): Promise<void> {
    await this.watchNewRoundTables();
    const watched = [...this.followers].flatMap((follower) =>
      [...follower.outside].map(([topicId, seq]) => ({ follower, topicId, seq })),
    );
    if (watched.length === 0) return;
    const earliest = new Map<string, number>();
    for (const { topicId, seq } of watched) earliest.set(topicId, Math.min(seq, earliest.get(topicId) ?? seq));
    const rows: AccessChanges[] = await this.database.read((tx) =>
      tx.query(ACCESS_CHANGES, [[...earliest.keys()], [...earliest.values()]]),
    );
    const changes = new Map(rows.map((row) => [row.topicId, row]));
    await Promise.all(
      watched.map(({ follower, topicId, seq }) => this.followIfAdmitted(follower, seq, changes.get(topicId))),
    );
  }

  /** The first event of a new round table names everybody whom it admits. */
  private async watchNewRoundTables(): Promise<void> {
    const byConference = Map.groupBy([...this.followers], ({ conferenceId }) => conferenceId);
    if (byConference.size === 0) return;
    const roundTables: { id: string; conferenceId: string }[] = await this.database.read((tx) =>
      tx.query(ROUND_TABLES, [[...byConference.keys()]]),
    );
    for (const { id, conferenceId } of roundTables)
      for (const { known, outside } of byConference.get(conferenceId)!) {
        if (!known.has(id)) outside.set(id, 0);
        known.add(id);
      }
  }

  /** A client that resumes has no cursor of a round table that has admitted it meanwhile, but must not miss its events. */
  private async grantFor(
    viewer: Viewer,
    id: string,
    cursors: ReadonlyMap<string, string>,
  ): Promise<SubscriptionGrant | null> {
    const cursor = cursors.get(tagOf(id)) ?? null;
    const grant = await this.feed.grantAfter(viewer, id, cursor);
    if (!grant || cursor !== null || cursors.size === 0) return grant;
    return this.sinceLastAdmission(viewer, grant, 0);
  }

  /** Moves the start of a grant to the last event that has admitted the viewer, if there is one after the event `after`. */
  private async sinceLastAdmission(
    viewer: Viewer,
    grant: SubscriptionGrant,
    after: number,
  ): Promise<SubscriptionGrant | null> {
    const { topicId } = grant.topic;
    const [{ seq }]: [{ seq: number | null }] = await this.database.read((tx) =>
      tx.query(LAST_ADMISSION, [topicId, viewer.accountId, after]),
    );
    return seq === null ? grant : this.feed.grantFrom(viewer, topicId, seq);
  }

  private async followIfAdmitted(follower: Follower, after: number, changes?: AccessChanges): Promise<void> {
    if (!changes) return;
    const { viewer, filter, outside, join } = follower;
    const own = (changes.events ?? []).filter(
      ({ seq, revokes, rechecks }) =>
        seq > after && (revokes?.includes(viewer.accountId) || rechecks?.includes(viewer.accountId)),
    );
    // The first admission after the last revocation. Without one, the viewer may still be admitted in another role.
    const revoked = own.findLastIndex(({ revokes }) => revokes?.includes(viewer.accountId));
    const event = own[revoked + 1] ?? own[revoked];
    let grant = event && (await this.feed.grantFrom(viewer, changes.topicId, event.seq));
    // Or the viewer was admitted again just now.
    if (grant && event?.revokes?.includes(viewer.accountId))
      grant = await this.sinceLastAdmission(viewer, grant, event.seq);
    if (!grant) return void outside.set(changes.topicId, changes.head);
    outside.delete(changes.topicId);
    join({ ...grant, filter });
  }
}

/** Cursors of round tables that do not admit the viewer are never looked at, so they reveal nothing. */
function cursorsByTag(after: readonly string[]): Map<string, string> {
  if (after.length > MAX_CURSORS)
    throw new RequestError("LIMIT_EXCEEDED", `after: send at most ${MAX_CURSORS} cursors.`, { limit: MAX_CURSORS });
  const byTag = new Map<string, string>();
  for (const cursor of after) {
    const tag = parseCursor(cursor)?.tag;
    if (!tag) rejectArgument("after", "a value is not a cursor. Send liveCursors or the cursors of events, unchanged.");
    if (byTag.has(tag)) rejectArgument("after", "two cursors belong to the same round table. Send only the newest.");
    byTag.set(tag, cursor);
  }
  return byTag;
}
