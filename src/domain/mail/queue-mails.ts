import type { EntityManager } from "typeorm";
import { randomBytes } from "node:crypto";
import type { Transaction } from "../../event-log/transactions.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { VALID_CODE } from "../identity/open-sessions.js";
import { MailKind } from "./mail.enums.js";

/** Invited people can ask for new links until this many days after the conference, or after their invitation if that is later. */
const ACCESS_DAYS = 30;

/** Queues a mail to each person. If one of this kind is still waiting, it becomes due now, and there is no second one. */
export async function queueMails(
  tx: EntityManager,
  kind: MailKind,
  participationIds: readonly string[],
  requestId: string,
): Promise<void> {
  // Somebody waits for a new link, so it goes before thousands of reminders.
  const dueAt = kind === MailKind.NEW_LINK ? "'epoch'" : "now()";
  await tx.query(
    `INSERT INTO mail (participation_id, kind, request_id, next_attempt_at) SELECT unnest($1::uuid[]), $2, $3, ${dueAt}
     ON CONFLICT (participation_id, kind) DO UPDATE SET request_id = $3, queued_at = clock_timestamp(), state = 'PENDING',
       attempt_count = 0, next_attempt_at = ${dueAt}, last_attempt_at = NULL, failure = NULL, reply = NULL`,
    [participationIds, kind, requestId],
  );
}

/**
 * Gives each of these people with an address a valid row of `access_code` for the links, or prolongs it. Because it exists
 * before the mail is sent, revoking the person's codes also stops mails that are still waiting. The accounts must be locked.
 */
export async function grantAccess(
  tx: Transaction,
  conferenceId: string,
  participationIds: readonly string[],
): Promise<void> {
  const expiry = `(SELECT greatest(now(), ends_on) + interval '${ACCESS_DAYS} days' FROM conference WHERE id = $2)`;
  const [kept]: [{ id: string }[], number] = await tx.query(
    `UPDATE access_code c SET expires_at = ${expiry} FROM contact k, account a
     WHERE k.participation_id = ANY($1) AND c.id = k.access_code_id AND a.id = c.account_id AND ${VALID_CODE}
     RETURNING k.participation_id AS id`,
    [participationIds, conferenceId],
  );
  const keptIds = new Set(kept.map(({ id }) => id));
  const others = participationIds.filter((id) => !keptIds.has(id));
  // A mail that is being sent has a link of the former code, and must not count as this invitation.
  await tx.query("DELETE FROM mail WHERE participation_id = ANY($1)", [others]);
  await tx.query(
    `WITH wanted AS (SELECT * FROM unnest($1::uuid[], $3::uuid[], $4::bytea[]) AS r(participation_id, id, hash)),
     codes AS (
       INSERT INTO access_code (id, account_id, code_hash, expires_at, created_by, created_at, is_for_mail)
       SELECT w.id, p.account_id, w.hash, ${expiry}, $5, clock_timestamp(), true
       FROM wanted w JOIN participation p ON p.id = w.participation_id)
     UPDATE contact k SET access_code_id = w.id FROM wanted w WHERE k.participation_id = w.participation_id`,
    [others, conferenceId, others.map(() => uuidv7()), others.map(() => randomBytes(32)), tx.actorId],
  );
}
