import type { EntityManager } from "typeorm";
import type { Keys } from "../../platform/auth/keys.js";
import { isDueSql, isFreeSql, nextAttemptSql } from "../../platform/database/retries.js";
import { uuidv4 } from "../../platform/kernel/ids.js";
import { pauseAfter } from "../../platform/kernel/retry-pauses.js";
import { deleteMailToken, issueMailToken } from "../identity/mail-links.js";
import { VALID_CODE } from "../identity/open-sessions.js";
import type { MailFacts } from "./compose-mail.rules.js";
import { Mail } from "./mail.entity.js";
import { MailFailure, type MailKind, MailState } from "./mail.enums.js";
import type { SendFailure } from "./smtp.js";

export const ATTEMPT_SECONDS = 60;
/** If a server crashes during an attempt, another server repeats it after this time. */
const LEASE_SECONDS = ATTEMPT_SECONDS + 30;
const CAN_START = `${isDueSql("queued_at")} AND ${isFreeSql(LEASE_SECONDS)}`;

export interface Attempt extends DueMail, Addressee {
  readonly leaseId: string;
  readonly token: string;
}

interface DueMail {
  readonly participationId: string;
  readonly kind: MailKind;
  readonly attemptCount: number;
}

interface Addressee extends Omit<MailFacts, "kind"> {
  readonly accessCodeId: string;
  readonly conferenceId: string;
  readonly isDemo: boolean;
}

/** Counts the mails for which an attempt can start, up to `limit`. */
export async function countDueMails(tx: EntityManager, limit: number): Promise<number> {
  const rows: unknown[] = await tx.query(`SELECT FROM mail WHERE ${CAN_START} LIMIT $1`, [limit]);
  return rows.length;
}

/**
 * Takes the lease of the mail that has been due longest, and makes its link. Returns null if none is due, and "dropped" if the
 * person's access has ended since the mail was queued.
 */
export async function startAttempt(tx: EntityManager, keys: Keys): Promise<Attempt | "dropped" | null> {
  const [mail]: DueMail[] = await tx.query(
    `SELECT participation_id AS "participationId", kind, attempt_count AS "attemptCount" FROM mail
     WHERE ${CAN_START} ORDER BY next_attempt_at LIMIT 1 FOR UPDATE SKIP LOCKED`,
  );
  if (!mail) return null;
  const { participationId, kind } = mail;
  const [addressee]: Addressee[] = await tx.query(
    `SELECT k.address, p.display_name AS name,
       coalesce(k.language, CASE WHEN 'EN' = ANY(f.working_languages) THEN 'EN' ELSE f.working_languages[1] END) AS language,
       c.id AS "accessCodeId", f.id AS "conferenceId", f.title AS "conferenceTitle", f.is_demo AS "isDemo"
     FROM contact k JOIN access_code c ON c.id = k.access_code_id JOIN account a ON a.id = c.account_id
     JOIN participation p ON p.id = k.participation_id JOIN conference f ON f.id = p.conference_id
     WHERE k.participation_id = $1 AND ${VALID_CODE}`,
    [participationId],
  );
  if (!addressee) {
    await tx.delete(Mail, { participationId, kind });
    return "dropped";
  }
  const leaseId = uuidv4();
  const leasedUntil = (): string => `clock_timestamp() + interval '${LEASE_SECONDS} seconds'`;
  await tx.update(Mail, { participationId, kind }, { leaseId, leasedUntil });
  const token = await issueMailToken(tx, keys, { participationId, accessCodeId: addressee.accessCodeId });
  return { ...mail, ...addressee, leaseId, token };
}

/**
 * Records the result of an attempt: null if the mail was accepted. Changes no mail that was deleted meanwhile, or whose lease
 * another server has taken.
 */
export async function finishAttempt(
  tx: EntityManager,
  keys: Keys,
  { participationId, kind, leaseId, attemptCount, token }: Attempt,
  result: SendFailure | null,
): Promise<void> {
  const pauseSeconds = result && result.failure !== MailFailure.REFUSED ? pauseAfter(attemptCount + 1) : null;
  const failedState = pauseSeconds === null ? MailState.FAILED : MailState.PENDING;
  const state = result ? failedState : MailState.DELIVERED;
  await tx.query(
    `UPDATE mail SET state = $4, failure = $5, reply = $6, attempt_count = attempt_count + 1, last_attempt_at = now(),
       next_attempt_at = ${nextAttemptSql("$7")}, lease_id = NULL, leased_until = NULL
     WHERE participation_id = $1 AND kind = $2 AND lease_id = $3`,
    [participationId, kind, leaseId, state, result?.failure ?? null, result?.reply ?? null, pauseSeconds],
  );
  if (result && !result.isUncertain) await deleteMailToken(tx, keys, token);
}

/** Ends an attempt that does not count. The mail stays due. */
export async function releaseAttempt(tx: EntityManager, { participationId, kind, leaseId }: Attempt): Promise<void> {
  await tx.update(Mail, { participationId, kind, leaseId }, { leaseId: null, leasedUntil: null });
}
