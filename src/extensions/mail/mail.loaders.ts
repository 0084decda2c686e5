import type { Reader } from "../../platform/database/database.js";
import { orderByKey } from "../../platform/graphql/context.js";
import { hasFunction } from "../../domain/identity/functions.policy.js";
import { VALID_CODE } from "../../domain/identity/open-sessions.js";
import { RecipientStatus } from "./mail.enums.js";
import type { MailPause, MailRecipient, RecipientCount } from "./mail.types.js";

/** An invitation to everybody must not give access back to somebody from whom the secretariat has taken it. */
const HAS_ONLY_REVOKED_CODES = `(SELECT bool_or(revoked_at IS NOT NULL) AND NOT bool_or(revoked_at IS NULL AND expires_at > now())
  FROM access_code WHERE account_id = p.account_id AND issuer IS NULL AND NOT is_for_mail)`;

/**
 * A subquery with all people and their status. It decides who gets a reminder and what the secretariat sees, so it must not
 * depend on anything that a person does: not on answers, sign-ins, used links or requests for a new link.
 */
export const RECIPIENTS = `(
  SELECT p.id, p.conference_id, p.account_id, p.display_name, k.address, k.language,
    m.kind, m.last_attempt_at, m.next_attempt_at, m.failure, m.reply,
    CASE WHEN NOT ${hasFunction("p")} THEN 'LEFT'
      WHEN k.address IS NULL THEN 'NO_ADDRESS'
      WHEN c.id IS NULL THEN CASE WHEN ${HAS_ONLY_REVOKED_CODES} THEN 'ACCESS_ENDED' ELSE 'NOT_INVITED' END
      WHEN NOT (${VALID_CODE}) THEN 'ACCESS_ENDED'
      WHEN m.state = 'PENDING' THEN 'WAITING'
      ELSE coalesce(m.state, 'NOT_INVITED') END AS status
  FROM participation p JOIN account a ON a.id = p.account_id
  LEFT JOIN contact k ON k.participation_id = p.id LEFT JOIN access_code c ON c.id = k.access_code_id
  LEFT JOIN LATERAL (
    SELECT * FROM mail WHERE participation_id = p.id AND kind <> 'NEW_LINK' ORDER BY queued_at DESC LIMIT 1
  ) m ON true
  WHERE p.api_token_id IS NULL AND NOT EXISTS (SELECT FROM hall_screen WHERE participation_id = p.id))`;

/** A subquery with the people whom `sendReminders` would remind now. */
export const DUE_FOR_REMINDER = `(
  SELECT id, conference_id FROM ${RECIPIENTS} r WHERE status = 'DELIVERED' AND NOT EXISTS (
    SELECT FROM mail WHERE participation_id = r.id AND kind = 'REMINDER' AND queued_at > now() - interval '1 hour'))`;

export async function dueReminderCounts(reader: Reader, conferenceIds: readonly string[]): Promise<number[]> {
  const rows: { id: string; count: number }[] = await reader.read((tx) =>
    tx.query(
      `SELECT conference_id AS id, count(*)::int FROM ${DUE_FOR_REMINDER} d WHERE conference_id = ANY($1) GROUP BY 1`,
      [conferenceIds],
    ),
  );
  return conferenceIds.map((id) => rows.find((row) => row.id === id)?.count ?? 0);
}

/** By the id of the participation; null for programs and hall screens. */
export async function recipientById(reader: Reader, ids: readonly string[]): Promise<(MailRecipient | null)[]> {
  const rows: MailRecipient[] = await reader.read((tx) =>
    tx.query(
      `SELECT id, address, language, status, kind AS "lastKind", last_attempt_at AS "lastAttemptAt",
         CASE WHEN next_attempt_at IS NOT NULL THEN greatest(next_attempt_at, (SELECT resumes_at FROM mail_queue)) END AS "nextAttemptAt",
         failure, reply, coalesce((conference_id, lower(address)) IN (
           SELECT p.conference_id, lower(k.address) FROM contact k JOIN participation p ON p.id = k.participation_id
           WHERE p.conference_id IN (SELECT conference_id FROM participation WHERE id = ANY($1))
           GROUP BY 1, 2 HAVING count(*) > 1), false) AS "isAddressShared"
       FROM ${RECIPIENTS} r WHERE id = ANY($1)`,
      [ids],
    ),
  );
  return orderByKey(ids, rows, ({ id }) => id);
}

/** One count for each status, in their order. */
export async function recipientCounts(reader: Reader, conferenceIds: readonly string[]): Promise<RecipientCount[][]> {
  const rows: (RecipientCount & { id: string })[] = await reader.read((tx) =>
    tx.query(
      `SELECT conference_id AS id, status, count(*)::int FROM ${RECIPIENTS} r WHERE conference_id = ANY($1) GROUP BY 1, 2`,
      [conferenceIds],
    ),
  );
  return conferenceIds.map((id) =>
    Object.values(RecipientStatus).map((status) => ({
      status,
      count: rows.find((row) => row.id === id && row.status === status)?.count ?? 0,
    })),
  );
}

/** Null unless mails of the secretariat wait: otherwise a pause would show that somebody has asked for a new link. */
export async function pauseByConference(reader: Reader, ids: readonly string[]): Promise<(MailPause | null)[]> {
  const rows: (MailPause & { id: string })[] = await reader.read((tx) =>
    tx.query(
      `SELECT f.id, q.pause_reason AS reason, q.resumes_at AS "nextAttemptAt" FROM mail_queue q, conference f
       WHERE q.pause_reason IS NOT NULL AND f.id = ANY($1) AND NOT f.is_demo
         AND EXISTS (SELECT FROM ${RECIPIENTS} r WHERE conference_id = f.id AND status = 'WAITING')`,
      [ids],
    ),
  );
  return orderByKey(ids, rows, ({ id }) => id);
}
