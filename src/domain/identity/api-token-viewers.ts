import type { EntityManager } from "typeorm";
import type { SentApiToken } from "../../platform/auth/api-tokens.js";
import type { Viewer } from "./viewer.policy.js";

/** SQL condition: the API token `t` works. */
export const VALID_API_TOKEN = "t.revoked_at IS NULL AND t.expires_at > now()";

// SKIP LOCKED: requests of the same program do not wait for each other.
const AUTHENTICATE = `
  WITH used AS (
    UPDATE api_token SET last_used_at = now() WHERE id IN (
      SELECT id FROM api_token t
      WHERE token_hash = $1 AND ${VALID_API_TOKEN} AND (last_used_at IS NULL OR last_used_at < now() - interval '1 minute')
      FOR NO KEY UPDATE SKIP LOCKED
    )
  )
  SELECT t.id, t.name, t.scopes, p.account_id, s.code || '/' || c.number AS conference
  FROM api_token t JOIN participation p ON p.api_token_id = t.id
  JOIN conference c ON c.id = p.conference_id JOIN series s ON s.id = c.series_id
  WHERE t.token_hash = $1 AND ${VALID_API_TOKEN} ORDER BY c.id DESC`;

interface TokenRow {
  id: string;
  name: string;
  scopes: string[];
  account_id: string;
  conference: string;
}

/**
 * Returns the viewers of requests that all have the same API token, and records its use. A request works in the conference
 * that its suffix names, by default in the one that was imported last. Its viewer is null if the token does not work there.
 */
export async function authenticateApiToken(
  tx: EntityManager,
  requests: readonly SentApiToken[],
): Promise<(Viewer | null)[]> {
  const rows: TokenRow[] = await tx.query(AUTHENTICATE, [requests[0]!.hash]);
  return requests.map(({ suffix }) => {
    const row = rows.find(({ conference }) => suffix === null || suffix === conference);
    if (!row) return null;
    const { id, scopes, name: displayName, account_id: accountId } = row;
    // The token stands for the session, so its WebSockets close when it expires or is revoked.
    return { accountId, sessionId: id, displayName, isAdmin: false, apiToken: { id, scopes } };
  });
}

/** Returns those of the ids that belong to API tokens that work. */
export async function findValidApiTokens(tx: EntityManager, ids: readonly string[]): Promise<Set<string>> {
  const rows: { id: string }[] = await tx.query(
    `SELECT id FROM api_token t WHERE id = ANY($1) AND ${VALID_API_TOKEN}`,
    [ids],
  );
  return new Set(rows.map(({ id }) => id));
}
