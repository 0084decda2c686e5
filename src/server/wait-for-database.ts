import { setTimeout as sleep } from "node:timers/promises";
import { isDiskFull, isTemporary } from "../platform/database/errors.js";
import { NewerTables } from "../platform/database/other-releases.js";

/** Long enough for a restart of PostgreSQL, and short enough that a wrong address is reported soon. */
export const DATABASE_WAIT = { patienceMs: 10_000, pauseMs: 500 };

/**
 * Repeats `start` while the database is away, and then throws the last error. `start` must close what it has opened if it
 * fails. `onWait` is called once, with the first error.
 */
export async function waitingForDatabase<T>(
  start: () => Promise<T>,
  onWait: (error: unknown) => void,
  { patienceMs, pauseMs } = DATABASE_WAIT,
): Promise<T> {
  let deadline: number | undefined;
  for (;;) {
    try {
      return await start();
    } catch (error) {
      const isAway = isTemporary(error) && !isDiskFull(error) && !(error instanceof NewerTables);
      if (!isAway || performance.now() >= (deadline ?? Infinity)) throw error;
      if (deadline === undefined) onWait(error);
      deadline ??= performance.now() + patienceMs;
      await sleep(pauseMs);
    }
  }
}
