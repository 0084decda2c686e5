import type { EntityManager } from "typeorm";
import type { Keys } from "../../platform/auth/keys.js";
import { refuseInput } from "../refusals.js";
import { VALID_CODE } from "./open-sessions.js";
import { StarterSecret } from "./starter-secret.entity.js";

/** The form of a secret that a device makes. No issued access code has it, so a secret can name nobody else. */
export const isSecret = (text: string): boolean => /^[0-9a-f]{64}$/.test(text);

export function requireSecret(field: string, secret: string): void {
  if (!isSecret(secret)) refuseInput("VALUE_INVALID", field, "It must be 64 hexadecimal digits in lower case.");
}

/** A valid access code with which a starter secret signs in. */
export interface StarterCode {
  readonly codeHash: Buffer;
  readonly accountId: string;
  readonly conferenceId: string;
  /** Who has started the meeting; null if that account no longer administers the server. */
  readonly administratorId: string | null;
}

/** The newest first. */
export function findStarterCodes(tx: EntityManager, keys: Keys, secret: string): Promise<StarterCode[]> {
  return tx.query(
    `SELECT c.code_hash AS "codeHash", a.id AS "accountId", a.conference_id AS "conferenceId",
       (SELECT id FROM account WHERE id = c.created_by AND is_admin AND suspended_at IS NULL) AS "administratorId"
     FROM starter_secret s JOIN access_code c ON c.id = s.access_code_id JOIN account a ON a.id = c.account_id
     WHERE s.secret_hash = $1 AND ${VALID_CODE} ORDER BY c.id DESC`,
    [hashOf(keys, secret)],
  );
}

export async function rememberStarter(
  tx: EntityManager,
  keys: Keys,
  secret: string,
  accessCodeId: string,
): Promise<void> {
  await tx.query("INSERT INTO starter_secret (secret_hash, access_code_id) VALUES ($1, $2) ON CONFLICT DO NOTHING", [
    hashOf(keys, secret),
    accessCodeId,
  ]);
}

/** Returns for how many meetings the secret was stored. */
export async function removeStarterSecret(tx: EntityManager, keys: Keys, secret: string): Promise<number> {
  return (await tx.delete(StarterSecret, { secretHash: hashOf(keys, secret) })).affected ?? 0;
}

export async function isStarter(tx: EntityManager, accountId: string): Promise<boolean> {
  const rows: unknown[] = await tx.query(
    "SELECT FROM access_code c JOIN starter_secret s ON s.access_code_id = c.id WHERE c.account_id = $1 LIMIT 1",
    [accountId],
  );
  return rows.length > 0;
}

const hashOf = (keys: Keys, secret: string): Buffer => keys.hash("starter-secret", secret);
