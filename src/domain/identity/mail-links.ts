import { randomBytes } from "node:crypto";
import type { EntityManager } from "typeorm";
import type { Keys } from "../../platform/auth/keys.js";
import { type OpenedSession, openSessions, VALID_CODE } from "./open-sessions.js";

export const LINK_DAYS = 7;
/** No access code contains a full stop. */
const PREFIX = "mail.";
/** How long a client that got no response can repeat its sign-in. */
const RETRY_MINUTES = 10;

export const isMailToken = (code: string): boolean => code.startsWith(PREFIX);

/** The person to whom a link was sent, and the code behind it. */
export interface LinkOwner {
  readonly participationId: string;
  readonly accessCodeId: string;
}

/** Returns the token of a new link, with which `signIn` opens one session. Only its hash is stored. */
export async function issueMailToken(tx: EntityManager, keys: Keys, owner: LinkOwner): Promise<string> {
  // Hexadecimal, because mail programs leave a hyphen or an underscore at the end out of the link.
  const token = `${PREFIX}${randomBytes(20).toString("hex")}`;
  await tx.query(
    `INSERT INTO mail_link (token_hash, participation_id, access_code_id, expires_at)
     VALUES ($1, $2, $3, now() + make_interval(days => ${LINK_DAYS}))`,
    [hashOf(keys, token), owner.participationId, owner.accessCodeId],
  );
  return token;
}

export async function deleteMailToken(tx: EntityManager, keys: Keys, token: string): Promise<void> {
  await tx.query("DELETE FROM mail_link WHERE token_hash = $1", [hashOf(keys, token)]);
}

/** SQL condition: the link `l` of the code `c` was not used, has not expired, and its owner has not signed in since. */
const IS_FRESH = `l.used_at IS NULL AND l.expires_at > now() AND NOT EXISTS (SELECT FROM sign_in_session s
  WHERE s.account_id = c.account_id AND s.created_at BETWEEN l.created_at AND clock_timestamp())`;

/** Returns the owner of a link, and whether it would sign in; null if it is unknown or its code has ended. Changes nothing. */
export async function findMailLink(
  tx: EntityManager,
  keys: Keys,
  token: string,
): Promise<{ participationId: string; isFresh: boolean } | null> {
  const [link]: { participationId: string; isFresh: boolean }[] = await tx.query(
    `SELECT l.participation_id AS "participationId", ${IS_FRESH} AS "isFresh"
     FROM mail_link l JOIN access_code c ON c.id = l.access_code_id JOIN account a ON a.id = c.account_id
     WHERE l.token_hash = $1 AND ${VALID_CODE}`,
    [hashOf(keys, token)],
  );
  return link ?? null;
}

/**
 * Uses up a link and opens a session. Returns null if the link or its code is not valid, or if the person has signed in by
 * any means since the link was made. Whoever sent the idempotency key of the first use can repeat it for a short time.
 */
export async function redeemMailToken(
  tx: EntityManager,
  keys: Keys,
  token: string,
  idempotencyKey: string | null,
  refreshTokenHash: Buffer,
): Promise<OpenedSession | null> {
  const owner = await lockLinkOwner(tx, keys, token);
  if (!owner) return null;
  // Of two links that are used at the same moment, the second sees the sign-in of the first.
  await tx.query("SELECT FROM access_code WHERE id = $1 FOR NO KEY UPDATE", [owner.accessCodeId]);
  const [[link]]: [{ code_hash: Buffer }[]] = await tx.query(
    `UPDATE mail_link l SET used_at = coalesce(l.used_at, now()), key_hash = $2 FROM access_code c
     WHERE l.token_hash = $1 AND c.id = l.access_code_id AND (${IS_FRESH}
       OR l.key_hash = $2 AND l.used_at > now() - make_interval(mins => ${RETRY_MINUTES}))
     RETURNING c.code_hash`,
    [hashOf(keys, token), idempotencyKey ? keys.hash("mail-link-key", idempotencyKey) : null],
  );
  if (!link) return null;
  const [opened = null] = await openSessions(tx, [{ secretHash: link.code_hash, refreshTokenHash }], "wait");
  return opened;
}

/**
 * Returns the owner of a link, also of a used or expired one; null if it is unknown or its code has ended. Until the end of the
 * transaction, nobody can revoke the codes of this person.
 */
export async function lockLinkOwner(tx: EntityManager, keys: Keys, token: string): Promise<LinkOwner | null> {
  const from = `FROM mail_link l JOIN access_code c ON c.id = l.access_code_id JOIN account a ON a.id = c.account_id
    WHERE l.token_hash = $1`;
  await tx.query(`SELECT ${from} FOR KEY SHARE OF a`, [hashOf(keys, token)]);
  const [owner]: LinkOwner[] = await tx.query(
    `SELECT l.participation_id AS "participationId", c.id AS "accessCodeId" ${from} AND ${VALID_CODE}`,
    [hashOf(keys, token)],
  );
  return owner ?? null;
}

const hashOf = (keys: Keys, token: string): Buffer => keys.hash("mail-link", token);
