import type { EntityManager } from "typeorm";
import { commandLine } from "../platform/package-root.js";

interface Row {
  /** For example HNCB/12. */
  readonly conference: string;
  readonly participationId: string;
}

/**
 * Returns a notice for each conference whose secretariat has never had an access code of its own. The migration
 * BindAccountsToConferences leaves such conferences. A code that has expired or was revoked counts, because its row stays.
 */
export async function secretariatNotices(tx: Pick<EntityManager, "query">): Promise<string[]> {
  const rows: Row[] = await tx.query(WITHOUT_CODE);
  return rows.map(({ conference, participationId }) =>
    [
      `The secretariat of ${conference} has no access code for this conference. A code opens only one conference, so a code that was used for several opens only the newest.`,
      "No data is lost. Give the secretariat a code with this command. It can then issue codes for all other participants.",
      commandLine("admin", `issue-code --participation ${participationId}`),
    ].join("\n"),
  );
}

// `rotunda doctor` also runs this before the migrations. So the query leaves out the codes that BindAccountsToConferences
// takes from a conference, and reads `api_token_id` in a way that works without this column.
const WITHOUT_CODE = `
  SELECT s.code || '/' || c.number AS conference, min(p.id::text) AS "participationId"
  FROM participation p JOIN account a ON a.id = p.account_id
  JOIN conference c ON c.id = p.conference_id JOIN series s ON s.id = c.series_id
  WHERE p.is_secretariat AND a.suspended_at IS NULL AND to_jsonb(p) ->> 'api_token_id' IS NULL
  GROUP BY s.code, c.number
  HAVING NOT bool_or(
    NOT a.is_admin AND EXISTS (SELECT FROM access_code WHERE account_id = a.id) AND NOT EXISTS (
      SELECT FROM participation other JOIN conference newer ON newer.id = other.conference_id
      WHERE other.account_id = a.id AND (newer.starts_on, newer.id) > (c.starts_on, c.id)))
  ORDER BY s.code, c.number`;
