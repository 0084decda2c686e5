import type { Database } from "../../platform/database/database.js";

/**
 * Deletes the requests for bilateral meetings of conferences that ended more than 30 days ago, with the times of the meetings.
 * A change of dates starts these days again, so that a mistyped date can be corrected.
 * Those of demo conferences, whose dates are always past, stay.
 */
export async function deleteOldRequests(database: Database): Promise<void> {
  await database.transaction((tx) =>
    tx.query(
      `DELETE FROM bilateral_request WHERE conference_id IN
         (SELECT id FROM conference WHERE greatest(ends_on, dates_changed_at) < now() - interval '30 days' AND NOT is_demo)`,
    ),
  );
}
