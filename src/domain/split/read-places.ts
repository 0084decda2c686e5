import type { EntityManager } from "typeorm";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { ownRoundTableOf } from "./split.loaders.js";

/**
 * Returns the id of the round table where each account is now, or null; it leaves out those who do not take part in the
 * conference. During a split this is `Conference.myRoundTable`. Otherwise a check-in comes before the plenary.
 */
export async function readPlaces(
  tx: EntityManager,
  conferenceId: string,
  accountIds: readonly string[],
): Promise<Map<string, string | null>> {
  const rows: { account_id: string; id: string | null }[] = await queryPrepared(tx, "places_of_people", PLACES, [
    conferenceId,
    accountIds,
  ]);
  return new Map(rows.map((row) => [row.account_id, row.id]));
}

const LATEST_CHECK_IN = `
  SELECT s.round_table_id FROM delegate d
  JOIN seat s ON s.delegation_id = d.delegation_id AND s.ended_at IS NULL
  CROSS JOIN LATERAL (
    SELECT id, number, at FROM presence_record WHERE seat_id = s.id AND delegate_id = d.id ORDER BY number DESC LIMIT 1
  ) newest
  WHERE d.participation_id = person.id AND d.withdrawn_at IS NULL AND newest.number % 2 = 1
    AND (SELECT state IN ('OPEN', 'SUSPENDED') FROM round_table WHERE id = s.round_table_id)
  ORDER BY newest.at DESC, newest.id DESC LIMIT 1`;

const PLACES = `
  SELECT person.account_id, coalesce(
    CASE WHEN NOT EXISTS (SELECT FROM round_table WHERE conference_id = $1 AND split_item_id IS NOT NULL)
      THEN (${LATEST_CHECK_IN}) END,
    (${ownRoundTableOf("person.account_id", "$1")})) AS id
  FROM participation person WHERE person.conference_id = $1 AND person.account_id = ANY((SELECT $2::uuid[])::uuid[])`;
