import { createHash } from "node:crypto";
import type { EntityManager } from "typeorm";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { IdempotencyConflict } from "../../platform/graphql/domain-errors.js";
import { canonicalJson, type Json } from "../../platform/kernel/json.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { ClientMutation } from "./client-mutation.entity.js";
import { currentMutation, formerValues } from "./former-values.rules.js";
import type { Viewer } from "./viewer.policy.js";

/**
 * Claims an idempotency key for a mutation, in the transaction of the mutation. Returns null if the key is new or
 * absent: the caller then executes the mutation and gives its result the id `resultId`. Returns the id of the earlier
 * result if the same request was executed before. Rejects with `IdempotencyConflict` if the key was used for another
 * mutation or input. A concurrent request with the same key waits here until this transaction ends.
 *
 * Two requests are the same if the client sent the same input, or if they have the same `values`: the cleaned input.
 * Releases up to 0.3.0 know only the values, so a new input field must add no key to them unless it is sent.
 */
export async function claimIdempotencyKey(
  tx: EntityManager,
  viewer: Viewer,
  mutation: string,
  key: string | null,
  values: Json,
  resultId: string,
): Promise<string | null> {
  if (key === null) return null;
  const inserted: unknown[] = await queryPrepared(
    tx,
    "claim_idempotency_key",
    `INSERT INTO client_mutation (account_id, key, deed, input_hash, sent_hash, result_id) VALUES ($1, $2, $3, $4, $5, $6)
     ON CONFLICT (account_id, key) DO NOTHING RETURNING key`,
    [viewer.accountId, key, mutation, hashOf(values), viewer.sentInput ? hashOf(viewer.sentInput()) : null, resultId],
  );
  if (inserted.length > 0) return null;
  return (await findEarlierResult(tx, viewer, mutation, key, values)) ?? refuse(new IdempotencyConflict());
}

/** Returns the id of the result if any release has executed the same request, and otherwise null. Claims nothing. */
export async function findEarlierResult(
  tx: EntityManager,
  viewer: Viewer,
  mutation: string,
  key: string | null,
  values: Json,
): Promise<string | null> {
  const used = key === null ? null : await tx.findOneBy(ClientMutation, { accountId: viewer.accountId, key });
  if (!used || currentMutation(used.deed) !== mutation) return null;
  if (used.inputHash.equals(hashOf(values))) return used.resultId;
  if (!viewer.sentInput) return null;
  const sent = viewer.sentInput();
  const isSame = used.sentHash
    ? used.sentHash.equals(hashOf(sent))
    : formerValues(mutation, values, sent).some((former) => used.inputHash.equals(hashOf(former)));
  return isSame ? used.resultId : null;
}

function hashOf(value: Json): Buffer {
  return createHash("sha256").update(canonicalJson(value)).digest();
}

/** Returns an input as `values`, for mutations that no earlier release had. */
export function asJson(input: object): Json {
  return JSON.parse(JSON.stringify(input)) as Json;
}
