import { createHash } from "node:crypto";
import type { EntityManager } from "typeorm";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { IdempotencyConflict } from "../../platform/graphql/domain-errors.js";
import { canonicalJson, type Json } from "../../platform/kernel/json.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "./viewer.policy.js";

/**
 * Claims an idempotency key for a mutation, in the transaction of the mutation. Returns null if the key is new or
 * absent: the caller then executes the mutation and gives its result the id `resultId`. Returns the id of the earlier
 * result if the same request was executed before. Rejects with `IdempotencyConflict` if the key was used for another
 * mutation or input. A concurrent request with the same key waits here until this transaction ends.
 */
export async function claimIdempotencyKey(
  tx: EntityManager,
  viewer: Viewer,
  mutation: string,
  key: string | null,
  input: Json,
  resultId: string,
): Promise<string | null> {
  if (key === null) return null;
  const hash = createHash("sha256").update(canonicalJson(input)).digest();
  const inserted: unknown[] = await queryPrepared(
    tx,
    "claim_idempotency_key",
    `INSERT INTO client_mutation (account_id, key, deed, input_hash, result_id) VALUES ($1, $2, $3, $4, $5)
     ON CONFLICT (account_id, key) DO NOTHING RETURNING key`,
    [viewer.accountId, key, mutation, hash, resultId],
  );
  if (inserted.length > 0) return null;
  const [row]: { deed: string; input_hash: Buffer; result_id: string }[] = await tx.query(
    "SELECT deed, input_hash, result_id FROM client_mutation WHERE account_id = $1 AND key = $2",
    [viewer.accountId, key],
  );
  if (!row || row.deed !== mutation || !row.input_hash.equals(hash)) return refuse(new IdempotencyConflict());
  return row.result_id;
}
