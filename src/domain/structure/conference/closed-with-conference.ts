import type { EntityManager } from "typeorm";
import { eventsOf } from "../../../audit-trail/events-of.js";

/**
 * Returns the ids of the regions that were waiting for the next split when the conference closed, and ended with it. A
 * chair can close only an open round table, so they are those that were closed while suspended.
 */
export async function regionsClosedWithConference(tx: EntityManager, conferenceId: string): Promise<string[]> {
  const rows: { id: string }[] = await tx.query(
    `SELECT t.id FROM round_table t WHERE t.conference_id = $1 AND t.state = 'CLOSED' AND t.region_id IS NOT NULL AND (
       SELECT kind FROM ${eventsOf("t.id")} e
       WHERE kind IN ('ROUND_TABLE_OPENED', 'ROUND_TABLE_RESUMED', 'ROUND_TABLE_SUSPENDED', 'ROUND_TABLE_REOPENED')
       ORDER BY seq DESC LIMIT 1) IN ('ROUND_TABLE_SUSPENDED', 'ROUND_TABLE_REOPENED')
     ORDER BY t.position`,
    [conferenceId],
  );
  return rows.map(({ id }) => id);
}
