import type { EntityManager } from "typeorm";
import type { Identity } from "../../platform/auth/identity-provider.js";
import type { Keys } from "../../platform/auth/keys.js";
import { issueOneTimeCode } from "../../domain/identity/one-time-codes.js";
import { VALID_CODE } from "../../domain/identity/open-sessions.js";
import { normalEmail } from "./identity-name.js";

export interface OfferedParticipation {
  readonly conferenceId: string;
  readonly conferenceTitle: string;
  readonly displayName: string;
  /** A one-time code for `signIn`. */
  readonly accessCode: string;
}

// Once a link has a subject, its email address no longer counts: the provider may give the address to somebody else.
const LINKS = `
  SELECT c.id, f.id AS "conferenceId", f.title AS "conferenceTitle", p.display_name AS "displayName"
  FROM access_code c JOIN account a ON a.id = c.account_id
  JOIN participation p ON p.account_id = a.id JOIN conference f ON f.id = p.conference_id
  WHERE c.issuer = $1 AND (c.subject = $2 OR (c.subject IS NULL AND c.email = $3)) AND ${VALID_CODE}
  ORDER BY f.starts_on DESC, c.id DESC`;

/** Returns the participations that are linked to an identity, newest conference first. */
export async function offerParticipations(
  tx: EntityManager,
  keys: Keys,
  { issuer, subject, email }: Identity,
): Promise<OfferedParticipation[]> {
  const links: (Omit<OfferedParticipation, "accessCode"> & { id: string })[] = await tx.query(LINKS, [
    issuer,
    subject,
    email && normalEmail(email),
  ]);
  const offered: OfferedParticipation[] = [];
  for (const { id, ...names } of links)
    offered.push({ ...names, accessCode: await issueOneTimeCode(tx, keys, id, subject) });
  return offered;
}

/** Returns whether there are links that only an email address can find, because nobody has used them yet. */
export async function hasLinksByEmail(tx: EntityManager, issuer: string): Promise<boolean> {
  const links: unknown[] = await tx.query(
    `SELECT FROM access_code c JOIN account a ON a.id = c.account_id
     WHERE c.issuer = $1 AND c.subject IS NULL AND ${VALID_CODE} LIMIT 1`,
    [issuer],
  );
  return links.length > 0;
}
