import { createHash } from "node:crypto";
import { type Channel, PolledSource } from "../../event-log/subscription.types.js";
import type { Database } from "../../platform/database/database.js";
import { authorNamesOf, type ListedNotice, noticesOf, unreadHashesOf, withdrawnIn } from "./notice.loaders.js";
import { NoticeChanges } from "./notice.types.js";

/** Subscriptions whose notices are read and rendered together, before the event loop continues with other work. */
const BATCH_SIZE = 200;

/** The pause after a check is this many times its duration, so that checks use a small share of one connection. */
const PAUSE_FACTOR = { unread: 20, all: 50 };
/** It is also at least this many milliseconds for each subscription, so that a full room is not checked five times a second. */
const PAUSE_PER_FOLLOWER = { unread: 20, all: 200 };
/** The limits of these pauses in milliseconds. */
const LONGEST_PAUSE = { unread: 1_000, all: 25_000 };
const SHORTEST_PAUSE_OF_ALL = 1_000;

interface Follower {
  readonly accountId: string;
  readonly channel: Channel;
  /** The list as the client knows it; null before the first message. */
  sent: readonly ListedNotice[] | null;
  /** The hash of the unread notices, read before that list. */
  hash: string | undefined;
  /** True if the client may have missed a change. */
  isDue: boolean;
}

/**
 * Serves the subscriptions to notices of this node. Notices have no events, so it compares the table with what each client knows.
 * Cheap statements find the people with new or read notices, or with an outdated name or withdrawn words in one. Less often it
 * reads all lists, which also finds the notices that people may no longer see.
 */
export class NoticeFeed {
  private readonly followers = new Set<Follower>();
  /** By `performance.now()`. */
  private readonly nextCheckAt = { unread: 0, all: 0 };

  constructor(
    private readonly database: Database,
    private readonly shortestPauseOfAll: number = SHORTEST_PAUSE_OF_ALL,
  ) {}

  sourceFor(accountId: string): PolledSource {
    return new PolledSource((channel) => {
      const follower: Follower = { accountId, channel, sent: null, hash: undefined, isDue: true };
      this.followers.add(follower);
      return () => void this.followers.delete(follower);
    });
  }

  /** Sends what has changed. Calls must not overlap. After an error, the next call does the rest. */
  async check(): Promise<void> {
    if (this.followers.size === 0) return;
    if (performance.now() >= this.nextCheckAt.unread) await this.findDue();
    const checksAll = performance.now() >= this.nextCheckAt.all;
    if (checksAll) for (const follower of this.followers) follower.isDue = true;
    const due = [...this.followers].filter(({ isDue, channel }) => isDue && channel.isReady());
    const startedAt = performance.now();
    for (let start = 0; start < due.length; start += BATCH_SIZE)
      await this.update(due.slice(start, start + BATCH_SIZE));
    if (checksAll) this.pause("all", startedAt, this.shortestPauseOfAll);
  }

  private async findDue(): Promise<void> {
    const startedAt = performance.now();
    const followers = [...this.followers];
    const hashes = await unreadHashesOf(this.database, accountsOf(followers));
    const sent = followers.flatMap((follower) => follower.sent ?? []);
    const names = await authorNamesOf(this.database, sent);
    const withdrawn = await withdrawnIn(this.database, sent);
    const isOutdated = ({ author, quotedId }: ListedNotice): boolean =>
      (author !== null && author.name !== names.get(author.id)) || (quotedId !== null && withdrawn.has(quotedId));
    for (const follower of followers) {
      const hash = hashes.get(follower.accountId);
      follower.isDue ||= hash !== follower.hash || (follower.sent ?? []).some(isOutdated);
      follower.hash = hash;
    }
    this.pause("unread", startedAt, 0);
  }

  private async update(followers: readonly Follower[]): Promise<void> {
    const accountIds = accountsOf(followers);
    const lists = new Map((await noticesOf(this.database, accountIds)).map((list, index) => [accountIds[index], list]));
    // All start to render in the same turn of the event loop, so they share their loaders.
    await Promise.all(followers.map((follower) => send(follower, lists.get(follower.accountId)!)));
  }

  private pause(check: "unread" | "all", startedAt: number, shortest: number): void {
    const now = performance.now();
    const wanted = Math.max((now - startedAt) * PAUSE_FACTOR[check], this.followers.size * PAUSE_PER_FOLLOWER[check]);
    const pause = Math.min(wanted, LONGEST_PAUSE[check]);
    this.nextCheckAt[check] = now + Math.max(pause, shortest);
  }
}

const accountsOf = (followers: readonly Follower[]): string[] => [...new Set(followers.map((one) => one.accountId))];

/** A message that the client cannot receive now is dropped. It is made again later, from what the person may see then. */
async function send(follower: Follower, notices: readonly ListedNotice[]): Promise<void> {
  const { position } = follower.channel;
  // A subscription that has only moved to another stream does not begin again, unless it has missed a change.
  if (!follower.sent && position?.cursors.includes(fingerprintOf(notices))) follower.sent = notices;
  const changes = new NoticeChanges(follower.sent, notices);
  follower.isDue = !changes.isEmpty && !(await follower.channel.send(changes));
  if (follower.isDue) return;
  follower.sent = notices;
  if (!changes.isEmpty) position?.report([fingerprintOf(notices)]);
}

function fingerprintOf(notices: readonly ListedNotice[]): string {
  const known = notices.map(({ id, isRead, sittings, author }) => `${id} ${isRead} ${sittings}${author?.name ?? ""}`);
  return createHash("sha256").update(known.sort().join()).digest("base64url");
}
