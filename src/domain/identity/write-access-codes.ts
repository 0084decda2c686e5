/** What other modules do to access codes, beside `AccessCodeService`. Callers check permissions. */
import { randomBytes } from "node:crypto";
import type { EntityManager } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import type { Written } from "../../platform/database/written.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import type { Conference } from "../conference/conference.entity.js";
import { AccessCode } from "./access-code.entity.js";
import { CURRENT_CODE, VALID_CODE } from "./open-sessions.js";

export type HashedCode = Pick<AccessCode, "accountId" | "codeHash" | "expiresAt" | "createdBy">;

/** Makes access codes of secrets that their owners already have. */
export async function insertHashedCodes(tx: EntityManager, codes: readonly HashedCode[]): Promise<void> {
  await tx.insert(
    AccessCode,
    codes.map((code) => ({ ...code, id: uuidv7() })),
  );
}

export async function markAsBadges(tx: EntityManager, accessCodeIds: readonly string[]): Promise<void> {
  await tx.query("UPDATE access_code SET is_for_badge = true WHERE id = ANY($1)", [accessCodeIds]);
}

/** Revoked codes stay on record, but give up their secrets, so that new codes can have them. */
export async function releaseSecrets(tx: EntityManager, codeHashes: readonly Buffer[]): Promise<void> {
  await tx.query(
    "UPDATE access_code SET code_hash = n.random FROM unnest($1::bytea[], $2::bytea[]) AS n(hash, random) WHERE code_hash = n.hash",
    [codeHashes, codeHashes.map(() => randomBytes(32))],
  );
}

export async function insertIdentityLinks(
  tx: EntityManager,
  links: readonly Written<AccessCode, "accountId" | "issuer" | "subject" | "email">[],
  expiresAt: Date,
  createdBy: string,
): Promise<void> {
  const rows = links.map((link) => ({ ...link, id: uuidv7(), hash: randomBytes(32).toString("hex") }));
  await tx.query(
    `INSERT INTO access_code (id, account_id, code_hash, issuer, subject, email, expires_at, created_by, created_at)
     SELECT id, "accountId", decode(hash, 'hex'), issuer, subject, email, $2, $3, clock_timestamp()
     FROM jsonb_to_recordset($1) AS r(id uuid, "accountId" uuid, hash text, issuer text, subject text, email text)`,
    [JSON.stringify(rows), expiresAt, createdBy],
  );
}

/** Deletes the identities behind the codes of accounts, and revokes also those that have expired. */
export async function anonymiseCodes(tx: EntityManager, accountIds: readonly string[]): Promise<void> {
  await tx.query("DELETE FROM one_time_code WHERE link_id IN (SELECT id FROM access_code WHERE account_id = ANY($1))", [
    accountIds,
  ]);
  await tx.query(
    "UPDATE access_code SET issuer = NULL, subject = NULL, email = NULL, revoked_at = coalesce(revoked_at, clock_timestamp()) WHERE account_id = ANY($1)",
    [accountIds],
  );
}

/** Invited people can ask for new links until 30 days after the conference $2, or after their invitation if that is later. */
const MAIL_EXPIRY = "(SELECT greatest(now(), ends_on) + interval '30 days' FROM conference WHERE id = $2)";

/** Creates the code behind the mails of each participation, and returns the ids of the codes in the same order. */
export async function insertMailCodes(tx: Transaction, conferenceId: string, ids: string[]): Promise<string[]> {
  const codeIds = ids.map(() => uuidv7());
  await tx.query(
    `INSERT INTO access_code (id, account_id, code_hash, expires_at, created_by, created_at, is_for_mail)
     SELECT n.code_id, p.account_id, n.hash, ${MAIL_EXPIRY}, $5, clock_timestamp(), true
     FROM unnest($1::uuid[], $3::uuid[], $4::bytea[]) AS n(id, code_id, hash) JOIN participation p USING (id)`,
    [ids, conferenceId, codeIds, ids.map(() => randomBytes(32)), tx.actorId],
  );
  return codeIds;
}

/** Prolongs the valid codes behind mails, and returns the ids of the participations that have one. */
export async function prolongMailCodes(
  tx: EntityManager,
  conferenceId: string,
  participationIds: readonly string[],
): Promise<Set<string>> {
  const [kept]: [{ id: string }[], number] = await tx.query(
    `UPDATE access_code c SET expires_at = ${MAIL_EXPIRY} FROM contact k, account a
     WHERE k.participation_id = ANY($1) AND c.id = k.access_code_id AND a.id = c.account_id AND ${VALID_CODE}
     RETURNING k.participation_id AS id`,
    [participationIds, conferenceId],
  );
  return new Set(kept.map(({ id }) => id));
}

/** Lets codes follow the new last day of their conference, and returns how many have changed. */
export async function moveExpiry(tx: EntityManager, before: Conference, endsOn: string, until: Date): Promise<number> {
  const [, count]: [unknown, number] = await tx.query(MOVE_CODES, [before.id, before.endsOn, endsOn, until]);
  return count;
}

/**
 * The valid codes that last until $4 follow the last day, except those of hall screens. Days in the past count as today,
 * and two weeks always remain, so that a mistyped date locks nobody out. A code that outlasts the conference by more than
 * an invitation does is only prolonged, if it must. Expired codes stay so: replacing a lost badge does not revoke them.
 */
const MOVE_CODES = `
  WITH days AS (SELECT greatest($2::date, now()::date) AS before, greatest($3::date, now()::date) AS after),
  moved AS (
    SELECT c.id, CASE
      WHEN c.expires_at < before + 32
        THEN greatest(c.expires_at + (after - before) * interval '24 hours', least(c.expires_at, now() + interval '14 days'))
      ELSE greatest(c.expires_at, after + 31) END AS expires_at
    FROM days, participation p JOIN access_code c ON c.account_id = p.account_id
    WHERE p.conference_id = $1 AND ${CURRENT_CODE} AND c.expires_at >= $4
      AND NOT EXISTS (SELECT FROM hall_screen WHERE participation_id = p.id)
  )
  UPDATE access_code c SET expires_at = m.expires_at FROM moved m WHERE c.id = m.id AND c.expires_at <> m.expires_at`;
