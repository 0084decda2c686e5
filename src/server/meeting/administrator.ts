import type { EntityManager } from "typeorm";
import type { Resources } from "../../domain/domain-module.js";
import { issueOneTimeCode, withdrawOneTimeCodes } from "../../domain/identity/one-time-codes.js";
import type { Database } from "../../platform/database/database.js";

export const LINK_MINUTES = 60;

/**
 * The account of the facilitator. It is always the same, because only the administrator who has started a round table may
 * continue as its secretariat. It also marks the database as that of a meeting, even after a restore.
 */
const ACCOUNT_ID = "019b0000-0000-7000-8000-000000000001";
/** Each session belongs to an access code. Nobody knows this one, so it need not expire. */
const NEVER = new Date("9999-01-01T00:00:00Z");

/** Creates the administrator of a meeting, if it does not exist. */
export async function ensureAdministrator(database: Database): Promise<void> {
  await database.transaction((tx) =>
    tx.query("INSERT INTO account (id, display_name, is_admin) VALUES ($1, $2, true) ON CONFLICT DO NOTHING", [
      ACCOUNT_ID,
      "Administrator of the meeting",
    ]),
  );
}

/** Returns whether `rotunda meeting` has ever run on this database. */
export async function isMeetingDatabase(database: Database): Promise<boolean> {
  const rows: unknown[] = await database.read((tx) => tx.query("SELECT FROM account WHERE id = $1", [ACCOUNT_ID]));
  return rows.length > 0;
}

/** Returns a link to the form that signs in as the administrator, once. Earlier links stop working; sessions go on. */
export function issueLink(resources: Resources, origin: string): Promise<string> {
  return resources.database.transaction(async (tx) => {
    await tx.query("SELECT FROM account WHERE id = $1 FOR UPDATE", [ACCOUNT_ID]);
    const accessCodeId = await unknownAccessCode(tx, resources);
    await withdrawOneTimeCodes(tx, accessCodeId);
    return `${origin}/start#code=${await issueOneTimeCode(tx, resources.keys, accessCodeId, null, LINK_MINUTES)}`;
  });
}

/** Returns its id. It is used again, because the next sign-in would warn of each new access code. */
async function unknownAccessCode(tx: EntityManager, { codes }: Resources): Promise<string> {
  const [found]: { id: string }[] = await tx.query(
    "SELECT id FROM access_code WHERE account_id = $1 AND expires_at = $2 AND revoked_at IS NULL",
    [ACCOUNT_ID, NEVER],
  );
  return (found ?? (await codes.issue(tx, ACCOUNT_ID, NEVER, null))).id;
}
