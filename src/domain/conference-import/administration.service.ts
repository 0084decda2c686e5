import type { Transactions } from "../../event-log/transactions.js";
import type { Keys } from "../../platform/auth/keys.js";
import type { Reader } from "../../platform/database/database.js";
import { orderByKey } from "../../platform/graphql/context.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { ROUND_TABLE_RULES_CODE } from "../conference/checks/shipped-rule-sets.rules.js";
import { ContinuedAsSecretariatEvent } from "../conference/conference.events.js";
import { issueOneTimeCode } from "../identity/one-time-codes.js";
import { VALID_CODE } from "../identity/open-sessions.js";
import { rememberStarter, requireSecret } from "../identity/starter-secrets.js";
import type { Viewer } from "../identity/viewer.policy.js";
import type { ConferenceSummary } from "./administration.types.js";

/** Lets an administrator go on as the secretariat of a conference that this administrator has imported. */
export class AdministrationService {
  constructor(
    private readonly transactions: Transactions,
    private readonly keys: Keys,
  ) {}

  /** Returns a one-time code. Its session belongs to the access code of the import, and ends when that code is replaced. */
  async continueAsSecretariat(viewer: Viewer, conferenceId: string, starterSecret?: string | null): Promise<string> {
    if (!viewer.isAdmin) return refuse(new NotFound());
    const id = requireId(conferenceId);
    if (starterSecret != null) requireSecret("starterSecret", starterSecret);
    // Without the idempotency key of `viewer`, which belongs to the transaction that has created the conference.
    return this.transactions.run({ accountId: viewer.accountId }, async (tx) => {
      const [code]: { id: string; accountId: string }[] = await tx.query(
        `SELECT c.id, a.id AS "accountId" ${codeOfImport("$2")}`,
        [viewer.accountId, id],
      );
      if (!code) return refuse(new NotFound());
      if (starterSecret) await rememberStarter(tx, this.keys, starterSecret, code.id);
      tx.publish(ContinuedAsSecretariatEvent, id, { accountId: code.accountId });
      return issueOneTimeCode(tx, this.keys, code.id, null);
    });
  }
}

/** Returns a function that loads conferences as this administrator sees them. */
export function summariesFor(
  viewer: Viewer,
): (reader: Reader, ids: readonly string[]) => Promise<(ConferenceSummary | null)[]> {
  return async (reader, ids) => {
    const rows: ConferenceSummary[] = await reader.read((tx) =>
      tx.query(
        `SELECT f.id, s.code AS "seriesCode", f.number, f.title, f.city, f.state, f.starts_on::text AS "startsOn",
                f.ends_on::text AS "endsOn", EXISTS (SELECT ${codeOfImport("f.id")}) AS "mayContinueAsSecretariat",
                (SELECT code = $3 FROM rule_set WHERE id = f.rule_set_id) AS "isQuickMeeting"
         FROM conference f JOIN series s ON s.id = f.series_id WHERE f.id = ANY($2)`,
        [viewer.accountId, ids, ROUND_TABLE_RULES_CODE],
      ),
    );
    return orderByKey(ids, rows, ({ id }) => id);
  };
}

/**
 * SQL for the valid access code that the administrator $1 has issued in a conference. Only an import lets an administrator issue
 * one, so this gives no more than the code that the import returned.
 */
const codeOfImport = (conferenceId: string): string => `
  FROM participation p JOIN account a ON a.id = p.account_id JOIN access_code c ON c.account_id = a.id
  WHERE p.conference_id = ${conferenceId} AND p.is_secretariat AND c.created_by = $1 AND ${VALID_CODE}`;
