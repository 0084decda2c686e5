import { randomBytes } from "node:crypto";
import type { EntityManager } from "typeorm";
import type { Keys } from "../../platform/auth/keys.js";
import { type OpenedSession, openSessions, VALID_CODE } from "./open-sessions.js";

/** No access code contains a full stop. */
const PREFIX = "sso.";
/** Long enough to choose between several conferences. */
const VALID_MINUTES = 5;

export const isOneTimeCode = (code: string): boolean => code.startsWith(PREFIX);

/**
 * Returns a code with which `signIn` opens one session for an identity link or, without a subject, for an access code. Also
 * deletes expired codes.
 */
export async function issueOneTimeCode(
  tx: EntityManager,
  keys: Keys,
  linkId: string,
  subject: string | null,
  validMinutes: number = VALID_MINUTES,
): Promise<string> {
  const code = `${PREFIX}${randomBytes(32).toString("base64url")}`;
  await tx.query(
    `DELETE FROM one_time_code WHERE code_hash IN (
       SELECT code_hash FROM one_time_code WHERE expires_at <= now() FOR UPDATE SKIP LOCKED)`,
  );
  await tx.query(
    `INSERT INTO one_time_code (code_hash, link_id, subject, expires_at)
     VALUES ($1, $2, $3, now() + make_interval(mins => $4))`,
    [hashOf(keys, code), linkId, subject, validMinutes],
  );
  return code;
}

/** Deletes the unused one-time codes of an identity link or access code. */
export async function withdrawOneTimeCodes(tx: EntityManager, linkId: string): Promise<void> {
  // A sign-in locks its code and then waits for the account, which the caller may have locked.
  await tx.query(
    `DELETE FROM one_time_code WHERE code_hash IN (
       SELECT code_hash FROM one_time_code WHERE link_id = $1 FOR UPDATE SKIP LOCKED)`,
    [linkId],
  );
}

/**
 * Uses up a one-time code and opens a session. A link that had only an email address belongs to this subject from now on.
 * Returns null if the code or its link is not valid, or if another subject was faster.
 */
export async function redeemOneTimeCode(
  tx: EntityManager,
  keys: Keys,
  code: string,
  refreshTokenHash: Buffer,
): Promise<OpenedSession | null> {
  const [[used]]: [{ link_id: string; subject: string | null }[]] = await tx.query(
    "DELETE FROM one_time_code WHERE code_hash = $1 AND expires_at > now() RETURNING link_id, subject",
    [hashOf(keys, code)],
  );
  if (!used) return null;
  // The account is locked before the link, as by mutations that revoke the link.
  await tx.query("SELECT FROM account a JOIN access_code c ON c.account_id = a.id WHERE c.id = $1 FOR KEY SHARE OF a", [
    used.link_id,
  ]);
  const [[link]]: [{ code_hash: Buffer }[]] = await tx.query(
    `UPDATE access_code c SET subject = $2 FROM account a
     WHERE c.id = $1 AND a.id = c.account_id AND ${VALID_CODE} AND (c.subject IS NULL OR c.subject = $2) RETURNING c.code_hash`,
    [used.link_id, used.subject],
  );
  if (!link) return null;
  const [opened = null] = await openSessions(tx, [{ secretHash: link.code_hash, refreshTokenHash }], "wait");
  return opened;
}

const hashOf = (keys: Keys, code: string): Buffer => keys.hash("one-time-code", code);
