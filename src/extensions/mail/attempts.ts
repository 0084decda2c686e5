import type { EntityManager } from "typeorm";
import type { Keys } from "../../platform/auth/keys.js";
import { isDueSql, isFreeSql, nextAttemptSql } from "../../platform/database/retries.js";
import { uuidv4 } from "../../platform/kernel/ids.js";
import { pauseAfter } from "../../platform/kernel/retry-pauses.js";
import { deleteMailToken, issueMailToken } from "../../domain/identity/mail-links.js";
import { VALID_CODE } from "../../domain/identity/open-sessions.js";
import type { MailFacts } from "./compose-mail.rules.js";
import { Mail } from "./mail.entity.js";
import { MailFailure, type MailKind, MailState } from "./mail.enums.js";
import type { MailSettings } from "./mail-settings.rules.js";
import {
  LEASE_END,
  LEASE_SECONDS,
  pauseQueue,
  type QueueState,
  readQueue,
  renewQueue,
  resumeQueue,
  takeQueue,
  takeSlot,
} from "./queue-state.js";
import type { SendFailure } from "./send-failure.rules.js";

/** With `dueParameters`. The mails of the demo need no mail server, so nothing holds them up. */
const CAN_START = `${isDueSql("queued_at")} AND ${isFreeSql(LEASE_SECONDS)} AND (lease_id IS NULL OR lease_id <> ALL($1))
  AND ($2 = 'all' OR $2 = 'untried' AND last_attempt_at IS NULL OR participation_id IN (
    SELECT p.id FROM participation p JOIN conference f ON f.id = p.conference_id WHERE f.is_demo))`;

const dueParameters = ({ leaseIds, settings }: Sender, { admits }: QueueState): unknown[] => [
  [...leaseIds],
  settings ? admits : "all",
];

/** The node that makes an attempt. */
export interface Sender {
  readonly id: string;
  readonly settings: MailSettings | null;
  /** Of its attempts whose results are not recorded yet. It does not repeat them, even if their leases have expired. */
  readonly leaseIds: ReadonlySet<string>;
}

export interface Attempt extends DueMail, Addressee {
  readonly leaseId: string;
  readonly token: string;
  /** It tests whether a pause can end. No other attempt runs beside it. */
  readonly isProbe: boolean;
}

interface DueMail {
  readonly participationId: string;
  readonly kind: MailKind;
  readonly attemptCount: number;
  readonly hasFailed: boolean;
  readonly note: string | null;
}

interface Addressee extends Omit<MailFacts, "kind" | "note"> {
  readonly accessCodeId: string;
  readonly conferenceId: string;
  readonly isDemo: boolean;
}

/** Counts the mails for which an attempt can start, up to `limit`. */
export async function countDueMails(
  tx: EntityManager,
  sender: Sender,
  queue: QueueState,
  limit: number,
): Promise<number> {
  const parameters = [...dueParameters(sender, queue), limit];
  const rows: unknown[] = await tx.query(`SELECT FROM mail WHERE ${CAN_START} LIMIT $3`, parameters);
  return rows.length;
}

/**
 * Takes the lease of the mail that has been due longest, and makes its link. Returns null if none may start, and "dropped" if
 * the person's access has ended since the mail was queued.
 */
export async function startAttempt(tx: EntityManager, keys: Keys, sender: Sender): Promise<Attempt | "dropped" | null> {
  const queue = await readQueue(tx, sender.id, "FOR UPDATE");
  if (sender.settings && !queue.isOwn && queue.admits !== "none") await takeQueue(tx, sender.id);
  // Each probe is another mail, drawn by lot, so that neither a recipient nor those of one domain keep the queue paused.
  const order = queue.isPaused ? "last_attempt_at NULLS FIRST, kind <> 'NEW_LINK', random()" : "next_attempt_at";
  const [mail]: DueMail[] = await tx.query(
    `SELECT participation_id AS "participationId", kind, note, attempt_count AS "attemptCount", failure IS NOT NULL AS "hasFailed"
     FROM mail WHERE ${CAN_START} ORDER BY ${order} LIMIT 1 FOR UPDATE SKIP LOCKED`,
    dueParameters(sender, queue),
  );
  if (!mail) return null;
  const { participationId, kind } = mail;
  const [addressee]: Addressee[] = await tx.query(
    `SELECT k.address, p.display_name AS name, l.language, c.id AS "accessCodeId", f.id AS "conferenceId", f.is_demo AS "isDemo",
       coalesce(f.title_translations ->> lower(l.language), f.title) AS "conferenceTitle", f.city,
       f.starts_on::text AS "startsOn", f.ends_on::text AS "endsOn"
     FROM contact k JOIN access_code c ON c.id = k.access_code_id JOIN account a ON a.id = c.account_id
     JOIN participation p ON p.id = k.participation_id JOIN conference f ON f.id = p.conference_id,
     coalesce(k.language, CASE WHEN 'EN' = ANY(f.working_languages) THEN 'EN' ELSE f.working_languages[1] END) AS l(language)
     WHERE k.participation_id = $1 AND ${VALID_CODE}`,
    [participationId],
  );
  if (!addressee) {
    await tx.delete(Mail, { participationId, kind });
    return "dropped";
  }
  const leaseId = uuidv4();
  await tx.update(Mail, { participationId, kind }, { leaseId, leasedUntil: () => LEASE_END });
  if (sender.settings && !addressee.isDemo) await takeSlot(tx, sender.settings.rate);
  const token = await issueMailToken(tx, keys, { participationId, accessCodeId: addressee.accessCodeId });
  return { ...mail, ...addressee, leaseId, token, isProbe: queue.isPaused && !addressee.isDemo };
}

/**
 * Records the result of an attempt: null if the mail was accepted. Returns whether it has begun or prolonged a pause. Changes no
 * mail that was deleted meanwhile, or whose lease another node has taken.
 */
export async function finishAttempt(
  tx: EntityManager,
  keys: Keys,
  sender: Sender,
  attempt: Attempt,
  result: SendFailure | null,
): Promise<boolean> {
  await renewQueue(tx, sender.id);
  let hasPaused = false;
  if (result?.pauseReason) {
    hasPaused = await pauseQueue(tx, result.pauseReason, attempt.isProbe, attempt.hasFailed && result.reply !== null);
    await putBack(tx, attempt, result);
  } else {
    if (attempt.isProbe) await resumeQueue(tx);
    await countAttempt(tx, attempt, result);
  }
  if (result && !result.isUncertain) await deleteMailToken(tx, keys, attempt.token);
  return hasPaused;
}

/** Moves a mail to the end of the queue, without counting the attempt. A new link keeps its place at the front once. */
async function putBack(tx: EntityManager, attempt: Attempt, { failure, reply }: SendFailure): Promise<void> {
  await tx.query(
    `UPDATE mail SET failure = $4, reply = $5, last_attempt_at = now(), lease_id = NULL, leased_until = NULL,
       next_attempt_at = CASE WHEN kind = 'NEW_LINK' AND failure IS NULL THEN next_attempt_at ELSE now() END
     WHERE participation_id = $1 AND kind = $2 AND lease_id = $3`,
    [attempt.participationId, attempt.kind, attempt.leaseId, failure, reply],
  );
}

async function countAttempt(
  tx: EntityManager,
  { participationId, kind, leaseId, attemptCount }: Attempt,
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
}

/** Ends an attempt that does not count. The mail stays due. */
export async function releaseAttempt(tx: EntityManager, { participationId, kind, leaseId }: Attempt): Promise<void> {
  await tx.update(Mail, { participationId, kind, leaseId }, { leaseId: null, leasedUntil: null });
}
