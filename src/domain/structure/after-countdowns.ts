import { setTimeout as sleep } from "node:timers/promises";
import type { EntityManager } from "typeorm";

/** Longer than a change of the structure takes, also for a whole hall and with a distant database. */
const LAST_SECONDS = 3;
/** Countdowns can follow each other, and the change must not wait for ever. */
const MAX_WAITS = 3;

type GiveWay = (tx: EntityManager, conferenceId: string) => Promise<void>;

/**
 * Runs a transaction that holds up the votes of a conference. It must call `giveWay` before it locks the round tables. If a
 * ballot is in its last seconds, votes that were sent in time would become too late. The transaction is then rolled back,
 * and runs again after the close.
 */
export async function afterCountdowns<T>(transaction: (giveWay: GiveWay) => Promise<T>): Promise<T> {
  for (let waits = 0; waits < MAX_WAITS; waits += 1)
    try {
      return await transaction(throwDuringCountdown);
    } catch (error) {
      if (!(error instanceof Countdown)) throw error;
      await sleep(Math.max(1, error.milliseconds));
    }
  return transaction(() => Promise.resolve());
}

async function throwDuringCountdown(tx: EntityManager, conferenceId: string): Promise<void> {
  const [{ milliseconds }]: [{ milliseconds: number | null }] = await tx.query(
    `SELECT ceil(1000 * extract(epoch FROM max(b.closes_at) - clock_timestamp()))::int AS milliseconds
     FROM round_table t JOIN ballot b ON b.round_table_id = t.id
     WHERE t.conference_id = $1 AND b.closed_at IS NULL
       AND b.closes_at BETWEEN clock_timestamp() AND clock_timestamp() + interval '${LAST_SECONDS} seconds'`,
    [conferenceId],
  );
  if (milliseconds !== null) throw new Countdown(milliseconds);
}

class Countdown extends Error {
  constructor(readonly milliseconds: number) {
    super("A ballot is about to close.");
  }
}
