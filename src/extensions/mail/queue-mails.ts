import type { EntityManager } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { insertMailCodes, prolongMailCodes } from "../../domain/identity/write-access-codes.js";
import { MailKind } from "./mail.enums.js";

/**
 * Queues a mail to each person. If one of this kind is still waiting, it becomes due now, and there is no second one. One that
 * has not arrived keeps its note if `note` is null.
 */
export async function queueMails(
  tx: EntityManager,
  kind: MailKind,
  participationIds: readonly string[],
  note: string | null = null,
): Promise<void> {
  // Somebody waits for a new link, so it goes before thousands of reminders.
  const dueAt = kind === MailKind.NEW_LINK ? "'epoch'" : "now()";
  await tx.query(
    `INSERT INTO mail (participation_id, kind, note, next_attempt_at) SELECT unnest($1::uuid[]), $2, $3, ${dueAt}
     ON CONFLICT (participation_id, kind) DO UPDATE SET queued_at = clock_timestamp(), state = 'PENDING',
       note = CASE WHEN mail.state = 'DELIVERED' THEN $3 ELSE coalesce($3, mail.note) END,
       attempt_count = 0, next_attempt_at = ${dueAt}, last_attempt_at = NULL, failure = NULL, reply = NULL`,
    [participationIds, kind, note],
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
  const keptIds = await prolongMailCodes(tx, conferenceId, participationIds);
  const others = participationIds.filter((id) => !keptIds.has(id));
  // A mail that is being sent has a link of the former code, and must not count as this invitation.
  await tx.query("DELETE FROM mail WHERE participation_id = ANY($1)", [others]);
  const codeIds = await insertMailCodes(tx, conferenceId, others);
  await tx.query(
    "UPDATE contact k SET access_code_id = n.id FROM unnest($1::uuid[], $2::uuid[]) AS n(participation_id, id) WHERE k.participation_id = n.participation_id",
    [others, codeIds],
  );
}
