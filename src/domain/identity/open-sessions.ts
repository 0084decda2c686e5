import type { EntityManager } from "typeorm";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import { invalidToken } from "../../platform/graphql/errors.js";
import { uuidv4, uuidv7 } from "../../platform/kernel/ids.js";
import { hasFunction } from "./functions.policy.js";
import type { SessionEndReason } from "./session-end.enums.js";
import type { Viewer } from "./viewer.policy.js";

/** A secret that somebody presents in exchange for tokens, and the refresh token to store. Both are hashes. */
export interface TokenRequest {
  /** Of an access code or a refresh token. */
  readonly secretHash: Buffer;
  readonly refreshTokenHash: Buffer;
}

/** An access code that was issued to a person who may not know about it. */
export interface NewCode {
  readonly issuedAt: Date;
  /** Name of the person who issued the code; null if a command on the server did. */
  readonly issuedBy: string | null;
  /** For an identity link, its email address or else its subject. */
  readonly identity: string | null;
  readonly isForMail: boolean;
  readonly isForBadge: boolean;
  /** Whether the person has just signed in with it. */
  readonly isCurrent: boolean;
}

/** A session that has not ended, and the time of the database at which this was checked. */
export interface CheckedSession {
  readonly viewer: Viewer;
  readonly now: Date;
}

export interface OpenedSession extends CheckedSession {
  readonly newCodes: readonly NewCode[];
}

export interface RenewedSession extends CheckedSession {
  /** The id of the refresh token that the client presented. */
  readonly exchangedTokenId: string;
}

/** The columns of `account` that a `Viewer` shows. */
export interface AccountRow {
  display_name: string;
  is_admin: boolean;
}

export function toViewer(accountId: string, sessionId: string, row: AccountRow): Viewer {
  return { accountId, sessionId, displayName: row.display_name, isAdmin: row.is_admin };
}

/** The person of `account a` may sign in. An administrator takes part in no conference, and needs no function. */
const HAS_ACCESS = `a.suspended_at IS NULL
  AND (SELECT ${hasFunction("holder")} FROM participation holder WHERE holder.account_id = a.id) IS NOT FALSE`;
/** `access_code c` works whenever its person has access. */
export const CURRENT_CODE = "c.revoked_at IS NULL AND c.expires_at > now()";
/** An access code with which its person may sign in. Joins `access_code c` and `account a`. */
export const VALID_CODE = `${CURRENT_CODE} AND ${HAS_ACCESS}`;
// Every query for sessions must use this condition.
export const ACTIVE_SESSION = `s.ended_at IS NULL AND s.expires_at > now() AND ${VALID_CODE}`;
export const SESSION =
  "sign_in_session s JOIN account a ON a.id = s.account_id JOIN access_code c ON c.id = s.access_code_id";

/**
 * The column for `CheckedSession.now`. Tests move now() and clock_timestamp() to reach deadlines. They do not move this function,
 * so their access tokens stay valid.
 */
export const CHECKED_AT = "statement_timestamp() AS now";

const SESSION_HOURS = 12;
/**
 * How long a refresh token works after a newer one was used. Another tab of the same browser may send it at the same
 * moment, and a browser that crashes may have stored only the old one.
 */
const REPLACED_TOKEN_SECONDS = 60;
/** At most this many new codes are returned, the newest ones. */
const MAXIMUM_NEW_CODES = 20;

/** What to do if the account is locked, because somebody is issuing a code for it. */
type IfLocked = "wait" | "skip";

const openStatement = (ifLocked: IfLocked): string => `
  WITH opened AS (
    INSERT INTO sign_in_session (id, account_id, access_code_id, expires_at)
    SELECT r.session_id, c.account_id, c.id, now() + make_interval(hours => ${SESSION_HOURS})
    FROM unnest($1::uuid[], $2::bytea[]) AS r(session_id, code_hash)
    JOIN access_code c ON c.code_hash = r.code_hash JOIN account a ON a.id = c.account_id
    WHERE ${VALID_CODE}
    FOR KEY SHARE OF a ${ifLocked === "skip" ? "SKIP LOCKED" : ""}
    RETURNING id
  )
  INSERT INTO refresh_token (id, session_id, token_hash)
  SELECT r.id, o.id, r.token_hash
  FROM unnest($1::uuid[], $3::uuid[], $4::bytea[]) AS r(session_id, id, token_hash) JOIN opened o ON o.id = r.session_id
  RETURNING session_id`;

// The people of the sessions $1, and the codes that each got since the last sign-in with the same code before these sessions.
// A sign-in with another code does not count: it may be that of somebody who should not have this code. Codes that were
// revoked before anybody used them did no harm.
const PEOPLE_WITH_NEW_CODES = forEachKey(
  ["id"],
  `
  SELECT s.id AS session_id, s.account_id, s.access_code_id, a.display_name, a.is_admin, ${CHECKED_AT}, (
    SELECT coalesce(jsonb_agg(n ORDER BY n."issuedAt" DESC), '[]') FROM (
      SELECT c.id, c.created_at AS "issuedAt", i.display_name AS "issuedBy", coalesce(c.email, c.subject) AS identity,
        c.is_for_mail AS "isForMail", c.is_for_badge AS "isForBadge"
      FROM access_code c LEFT JOIN account i ON i.id = c.created_by
      WHERE c.account_id = a.id
        AND c.created_at > coalesce((SELECT max(created_at) FROM sign_in_session WHERE access_code_id = s.access_code_id AND id <> ALL($1)), '-infinity')
        AND (c.revoked_at IS NULL OR EXISTS (SELECT FROM sign_in_session u WHERE u.access_code_id = c.id))
      ORDER BY c.created_at DESC LIMIT ${MAXIMUM_NEW_CODES}
    ) n
  ) AS new_codes
  FROM sign_in_session s JOIN account a ON a.id = s.account_id WHERE s.id = k.id`,
);

interface PersonRow extends AccountRow {
  session_id: string;
  account_id: string;
  access_code_id: string;
  now: Date;
  new_codes: (Omit<NewCode, "issuedAt" | "isCurrent"> & { id: string; issuedAt: string })[];
}

/**
 * Opens a session for each valid access code. Returns null for the others and for those that were skipped, in the order of the
 * requests.
 */
export async function openSessions(
  tx: EntityManager,
  requests: readonly TokenRequest[],
  ifLocked: IfLocked,
): Promise<(OpenedSession | null)[]> {
  const sessionIds = requests.map(() => uuidv4());
  const opened = await queryPrepared(tx, `open_sessions_${ifLocked}`, openStatement(ifLocked), [
    sessionIds,
    requests.map(({ secretHash }) => secretHash),
    requests.map(() => uuidv7()),
    requests.map(({ refreshTokenHash }) => refreshTokenHash),
  ]);
  if (opened.length === 0) return requests.map(() => null);
  // The accounts are locked now, so nobody is issuing a code for them, and this statement misses none.
  const rows = await queryPrepared<PersonRow>(tx, "people_with_new_codes", PEOPLE_WITH_NEW_CODES, [sessionIds]);
  const bySession = new Map(rows.map((row) => [row.session_id, row]));
  return sessionIds.map((id) => {
    const row = bySession.get(id);
    return row ? { viewer: toViewer(row.account_id, id, row), now: row.now, newCodes: newCodesOf(row) } : null;
  });
}

/**
 * Waits while somebody revokes the viewer's access codes, and throws UNAUTHENTICATED if the session has ended. Call it before
 * creating something that such a revocation must not miss.
 */
export async function lockOwnAccount(tx: EntityManager, { accountId, sessionId }: Viewer): Promise<void> {
  await tx.query("SELECT FROM account WHERE id = $1 FOR KEY SHARE", [accountId]);
  const rows: unknown[] = await tx.query(`SELECT FROM ${SESSION} WHERE s.id = $1 AND ${ACTIVE_SESSION}`, [sessionId]);
  if (rows.length === 0) throw invalidToken();
}

export async function hasAccess(tx: EntityManager, accountId: string): Promise<boolean> {
  const rows: unknown[] = await tx.query(`SELECT FROM account a WHERE a.id = $1 AND ${HAS_ACCESS}`, [accountId]);
  return rows.length > 0;
}

export async function isValidCode(tx: EntityManager, codeHash: Buffer): Promise<boolean> {
  const rows: unknown[] = await tx.query(
    `SELECT 1 FROM access_code c JOIN account a ON a.id = c.account_id WHERE c.code_hash = $1 AND ${VALID_CODE}`,
    [codeHash],
  );
  return rows.length > 0;
}

/** Returns no codes if the person has only the one that was used. */
function newCodesOf({ access_code_id: usedCodeId, new_codes: codes }: PersonRow): NewCode[] {
  if (codes.every(({ id }) => id === usedCodeId)) return [];
  return codes.map(({ id, issuedAt, ...code }) => ({
    ...code,
    issuedAt: new Date(issuedAt),
    isCurrent: id === usedCodeId,
  }));
}

const RENEW = `
  WITH renewed AS (
    SELECT r.id AS exchanged_id, r.replaces_id, s.id AS session_id, s.account_id, a.display_name, a.is_admin
    FROM ${SESSION} JOIN refresh_token r ON r.session_id = s.id
    WHERE r.token_hash = $1 AND ${ACTIVE_SESSION}
      AND (r.replaced_at IS NULL OR r.replaced_at > clock_timestamp() - make_interval(secs => ${REPLACED_TOKEN_SECONDS}))
  ), replaced AS (
    UPDATE refresh_token SET replaced_at = clock_timestamp() WHERE id = (SELECT replaces_id FROM renewed) AND replaced_at IS NULL
  ), issued AS (
    INSERT INTO refresh_token (id, session_id, token_hash, replaces_id) SELECT $2, session_id, $3, exchanged_id FROM renewed
  )
  SELECT exchanged_id, session_id, account_id, display_name, is_admin, ${CHECKED_AT} FROM renewed`;

interface RenewedRow extends AccountRow {
  exchanged_id: string;
  now: Date;
  session_id: string;
  account_id: string;
}

/** Stores a new refresh token in exchange for a valid one. Returns null if it is not valid. */
export async function renewSession(
  tx: EntityManager,
  { secretHash, refreshTokenHash }: TokenRequest,
): Promise<RenewedSession | null> {
  const [row] = await queryPrepared<RenewedRow>(tx, "renew_session", RENEW, [secretHash, uuidv7(), refreshTokenHash]);
  if (!row) return null;
  return { viewer: toViewer(row.account_id, row.session_id, row), now: row.now, exchangedTokenId: row.exchanged_id };
}

/** Returns why the session of a refresh token has ended, also for a replaced token; null if it is unknown or has not. */
export async function endReasonOf(tx: EntityManager, tokenHash: Buffer): Promise<SessionEndReason | null> {
  const [row]: { reason: SessionEndReason }[] = await tx.query(
    `SELECT CASE WHEN s.end_reason IN ('SIGNED_OUT', 'NEW_DEVICE') THEN s.end_reason
       WHEN c.revoked_at IS NULL AND ${HAS_ACCESS} THEN CASE WHEN c.expires_at > now() THEN 'EXPIRED' ELSE 'CODE_EXPIRED' END
       WHEN EXISTS (SELECT FROM access_code c WHERE c.account_id = a.id AND ${VALID_CODE}) THEN 'CODE_REVOKED'
       ELSE 'ACCESS_ENDED' END AS reason
     FROM ${SESSION} JOIN refresh_token r ON r.session_id = s.id WHERE r.token_hash = $1 AND NOT (${ACTIVE_SESSION})`,
    [tokenHash],
  );
  return row?.reason ?? null;
}
