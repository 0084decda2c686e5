import { setTimeout as sleep } from "node:timers/promises";
import type { Reader } from "../../platform/database/database.js";
import type { Viewer } from "../identity/viewer.policy.js";

/** Longer than a change of the structure takes, also for a whole hall and with a distant database. */
const LAST_SECONDS = 3;
/** Countdowns can follow each other, and the change must not wait for ever. */
const MAX_WAITS = 3;

const TIME_LEFT = `
  SELECT ceil(1000 * extract(epoch FROM max(b.closes_at) - clock_timestamp()))::int AS milliseconds
  FROM participation p JOIN round_table t USING (conference_id) JOIN ballot b ON b.round_table_id = t.id
  WHERE p.account_id = $1 AND p.is_secretariat AND b.closed_at IS NULL
    AND b.closes_at BETWEEN clock_timestamp() AND clock_timestamp() + interval '${LAST_SECONDS} seconds'`;

/**
 * Waits while a ballot in the secretariat's conference is in its last seconds. A change of the structure holds up the
 * votes, and those sent in time would then be too late.
 */
export async function waitForCountdowns(reader: Reader, { accountId }: Viewer): Promise<void> {
  for (let waits = 0; waits < MAX_WAITS; waits += 1) {
    const [row]: { milliseconds: number | null }[] = await reader.read((tx) => tx.query(TIME_LEFT, [accountId]));
    if (row!.milliseconds === null) return;
    await sleep(Math.max(1, row!.milliseconds));
  }
}
