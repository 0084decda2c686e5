import type { Transaction } from "../../event-log/transactions.js";
import { sqlState, UNIQUE_VIOLATION } from "../../platform/database/errors.js";
import { inOneRoundTrip, queryPrepared } from "../../platform/database/prepared-statements.js";
import { IdempotencyConflict } from "../../platform/graphql/domain-errors.js";
import type { Outcome } from "../../platform/kernel/batch-queue.js";
import { Refusal } from "../../platform/kernel/refusal.js";
import type { StoredResult } from "./used-key.entity.js";

/** The idempotency key of a request, on its way from `repeating/` into the transaction of the mutation. */
export class KeyClaim {
  isCommitted = false;

  constructor(
    readonly keyHash: string,
    readonly requestHash: string,
    /** Returns what is stored of the value of the transaction. */
    readonly resultOf: (value: unknown) => StoredResult,
  ) {}

  /**
   * Runs `work` and stores the key with its result. Refuses with `IdempotencyConflict` if the key is used. The claim
   * travels with the first statement of `work`. If it fails, PostgreSQL executes no further one in this transaction.
   */
  async runOnce<Value>(tx: Transaction, work: () => Promise<Value>): Promise<Value> {
    if (this.isCommitted) throw new Error("A mutation with an idempotency key must have only one transaction.");
    const claim = queryPrepared(tx, "claim_key", CLAIM, [[this.keyHash]]).catch((error: unknown) => {
      throw sqlState(error) === UNIQUE_VIOLATION ? new Refusal(new IdempotencyConflict()) : error;
    });
    const [, value] = await inOneRoundTrip([claim, Promise.try(work)]);
    await storeResults(tx, [{ keyClaim: this }], [{ value }]);
    return value;
  }
}

/** A request that may have an idempotency key. */
export interface Claiming {
  readonly keyClaim?: KeyClaim | undefined;
}

/**
 * Like `KeyClaim.runOnce`, for requests that share a transaction: `work` gets those whose key is new or absent. Call it
 * before taking any lock, because it waits for other transactions that have one of the keys.
 */
export async function runEachOnce<Request extends Claiming, Value>(
  tx: Transaction,
  requests: readonly Request[],
  work: (fresh: readonly Request[]) => Promise<Outcome<Value>[]>,
): Promise<Outcome<Value>[]> {
  const keyHashes = requests.flatMap(({ keyClaim }) => keyClaim?.keyHash ?? []);
  if (keyHashes.length === 0) return work(requests);
  const inserted = await queryPrepared<{ key_hash: string }>(tx, "claim_keys", CLAIM_FREE, [keyHashes]);
  const free = new Set(inserted.map((row) => row.key_hash));
  // Of several requests with the same key, only the first gets it.
  const fresh = requests.filter(({ keyClaim }) => !keyClaim || free.delete(keyClaim.keyHash));
  const outcomes = fresh.length > 0 ? await work(fresh) : [];
  await storeResults(tx, fresh, outcomes);
  return requests.map(
    (request) => outcomes[fresh.indexOf(request)] ?? { error: new Refusal(new IdempotencyConflict()) },
  );
}

// In one order, so that the batches of two servers cannot block each other. A key must outlast a form of the web app,
// which can send it for a week and the rest of a sign-in (`clients/web/src/api/drafts.ts`).
const CLAIM = `
  INSERT INTO used_key (key_hash, request_hash, result, expires_at)
  SELECT key_hash, '', '{}', date_trunc('hour', now()) + interval '8 days 1 hour'
  FROM unnest($1::text[]) key_hash ORDER BY 1`;

const CLAIM_FREE = `${CLAIM} ON CONFLICT DO NOTHING RETURNING key_hash`;

const STORE = `
  UPDATE used_key SET request_hash = $2::jsonb -> key_hash ->> 'requestHash', result = $2::jsonb -> key_hash -> 'result'
  WHERE key_hash = ANY($1)`;

/** The key of a refused request becomes free again. */
async function storeResults(
  tx: Transaction,
  requests: readonly Claiming[],
  outcomes: readonly Outcome<unknown>[],
): Promise<void> {
  const done: Record<string, { requestHash: string; result: StoredResult }> = {};
  const refused: string[] = [];
  for (const [index, outcome] of outcomes.entries()) {
    const { keyClaim } = requests[index]!;
    if (!keyClaim) continue;
    if ("error" in outcome) refused.push(keyClaim.keyHash);
    else {
      done[keyClaim.keyHash] = { requestHash: keyClaim.requestHash, result: keyClaim.resultOf(outcome.value) };
      tx.afterCommit(() => (keyClaim.isCommitted = true));
    }
  }
  const keyHashes = Object.keys(done);
  if (keyHashes.length > 0)
    tx.beforeEvents(() => queryPrepared(tx, "store_key_results", STORE, [keyHashes, JSON.stringify(done)]));
  if (refused.length > 0) await tx.query("DELETE FROM used_key WHERE key_hash = ANY($1)", [refused]);
}
