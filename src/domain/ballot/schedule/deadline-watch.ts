import { setTimeout as sleep } from "node:timers/promises";
import type { Transactions } from "../../../event-log/transactions.js";
import { queryPrepared } from "../../../platform/database/prepared-statements.js";
import { CountdownStoppedEvent } from "../ballot.events.js";
import { isPastClose, lockBallot } from "../lock-ballot.js";
import { publishBallotEvent } from "../publish-ballot-event.js";
import type { SealingService } from "../secret/sealing.service.js";

/** Milliseconds by which a check may be late. After a longer silence, this server or its database was down. */
const SLACK = 5_000;

/** Milliseconds in which a server that took votes at a deadline closes the ballot. */
const GRACE = 3_000;

interface DueBallot {
  readonly id: string;
  /** Milliseconds by the clock of the database. */
  readonly closesAt: number;
}

/**
 * Tells the deadlines that count from those that passed while nobody could vote. A server closes a ballot only if it could take
 * votes at its deadline. What no server has closed a moment later loses its deadline, and the chair closes it.
 */
export class DeadlineWatch {
  /** Since when this server has checked without a gap, by the clock of the database; null after a gap or a failure. */
  private since: number | null = null;
  /** By the wall clock, because `performance.now()` stands still while a laptop sleeps. */
  private checkedAt = 0;
  /** The due ballots at whose deadline this server ran. A later gap, such as a slow closing, does not undo that. */
  private inTime = new Set<string>();
  /** The due ballots in which this server could take no votes, because it lacked their key. */
  private withoutKey = new Set<string>();

  /** `interval`: the milliseconds between two checks. */
  constructor(
    private readonly transactions: Transactions,
    private readonly secrecy: Pick<SealingService, "missingKeys">,
    private readonly interval: number,
  ) {}

  /** Drops what passed while this server was stopped. Call it before the first vote, which would be refused as too late. */
  async start(): Promise<void> {
    const { now, due } = await this.read();
    if (due.length > 0) await sleep(Math.max(0, due.at(-1)!.closesAt + GRACE - now));
    for (const { id } of due) await this.drop(id);
    [this.since, this.checkedAt] = [now, Date.now()];
  }

  /** Calls `close` with the ids of the ballots whose deadline has passed and counts. */
  async check<Result>(close: (ids: readonly string[]) => Promise<Result>): Promise<Result> {
    const { now, due } = await this.read();
    const hasGap = Date.now() > this.checkedAt + this.interval + SLACK;
    // After a gap, `now` may be a time from before it. So the next check sets `since`.
    this.since = hasGap ? null : Math.min(this.since ?? now, now);
    const since = this.since ?? Infinity;
    this.checkedAt = Date.now();
    this.inTime = idsOf(due, ({ id, closesAt }) => closesAt >= since || this.inTime.has(id));
    this.withoutKey = idsOf(due, ({ id }) => this.secrecy.missingKeys.includes(id) || this.withoutKey.has(id));
    const counting = this.inTime.difference(this.withoutKey);
    for (const { id, closesAt } of due) if (!counting.has(id) && now >= closesAt + GRACE) await this.drop(id);
    return close([...counting]);
  }

  private async read(): Promise<{ now: number; due: DueBallot[] }> {
    try {
      const [row] = await this.transactions.read((tx) =>
        queryPrepared<{ now: number; due: DueBallot[] | null }>(tx, "due_ballots", DUE, []),
      );
      return { now: row!.now, due: row!.due ?? [] };
    } catch (error) {
      this.since = null;
      throw error;
    }
  }

  /** A countdown gives way to the deadline that the ballot had before it, if that is still ahead. */
  private drop(id: string): Promise<void> {
    return this.transactions.run(null, async (tx) => {
      const ballot = await lockBallot(tx, id);
      if (!ballot || ballot.closedAt || !(await isPastClose(tx, ballot))) return;
      await tx.query(
        `UPDATE ballot SET state = 'OPEN', closes_at_before_countdown = NULL,
           closes_at = CASE WHEN closes_at_before_countdown > clock_timestamp() THEN closes_at_before_countdown END
         WHERE id = $1`,
        [id],
      );
      publishBallotEvent(tx, CountdownStoppedEvent, ballot, { ballotId: id, isAfterOutage: true });
    });
  }
}

const idsOf = (ballots: readonly DueBallot[], matches: (ballot: DueBallot) => boolean): Set<string> =>
  new Set(ballots.filter(matches).map(({ id }) => id));

const DUE = `
  SELECT (1000 * extract(epoch FROM now()))::float8 AS now, (
    SELECT json_agg(due ORDER BY "closesAt") FROM (
      SELECT id, 1000 * extract(epoch FROM closes_at) AS "closesAt" FROM ballot b
      WHERE closed_at IS NULL AND closes_at <= now()
        AND NOT EXISTS (SELECT FROM ballot_seal s WHERE s.ballot_id = b.id AND s.fault <> 'KEY_MISSING')
      ORDER BY closes_at LIMIT 200) due) AS due`;
