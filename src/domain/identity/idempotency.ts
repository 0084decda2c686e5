import { createHash } from "node:crypto";
import type { EntityManager, FindOptionsWhere } from "typeorm";
import { columnsOf, queryPrepared, toEntity } from "../../platform/database/prepared-statements.js";
import type { Written } from "../../platform/database/written.js";
import { IdempotencyConflict, resultGone } from "../../platform/graphql/domain-errors.js";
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
  if (await insertKeys(tx, [keyRowOf(viewer, mutation, key, values, resultId)])) return null;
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
  return used && isRepeat(used, viewer, mutation, values) ? used.resultId : null;
}

/** Loads the result of an earlier request, for a kind of row that can be removed. */
export async function loadEarlierResult<Row extends { id: string }>(
  tx: EntityManager,
  type: new () => Row,
  id: string,
): Promise<Row> {
  return (await tx.findOneBy(type, { id } as FindOptionsWhere<Row>)) ?? refuse(resultGone());
}

/** The arguments of `claimIdempotencyKey` that differ between the requests of a batch. */
export interface KeyedRequest {
  readonly viewer: Viewer;
  readonly key: string | null;
  readonly values: Json;
}

/** Keys that are claimed in memory until `write`. */
interface BatchKeys {
  /** The results of the keys that were used before this batch. */
  readonly resultIds: readonly string[];
  /** Returns the id of the earlier result, or null if the key is new or absent. Refuses if it was used for something else. */
  findResult(request: KeyedRequest): string | null;
  claim(request: KeyedRequest, resultId: string): void;
  /** Fails the transaction with `IdempotencyConflict` if a different request has taken one of the keys meanwhile. */
  write(): Promise<void>;
}

/** Like `claimIdempotencyKey`, for requests that share a transaction or a round trip. Call it with a lock that their repeats need too. */
export async function readKeys(
  tx: EntityManager,
  mutation: string,
  requests: readonly KeyedRequest[],
): Promise<BatchKeys> {
  const stored = await findKeys(
    tx,
    requests.filter(({ key }) => key !== null),
  );
  const used = new Map<string, ClientMutation | KeyRow>(stored.map((row) => [row.accountId + row.key, row]));
  const claimed: KeyRow[] = [];
  return {
    resultIds: stored.map(({ resultId }) => resultId),
    findResult({ viewer, key, values }) {
      const earlier = key === null ? null : used.get(viewer.accountId + key);
      if (!earlier) return null;
      return isRepeat(earlier, viewer, mutation, values) ? earlier.resultId : refuse(new IdempotencyConflict());
    },
    claim({ viewer, key, values }, resultId) {
      if (key === null) return;
      const row = keyRowOf(viewer, mutation, key, values, resultId);
      used.set(viewer.accountId + key, row);
      claimed.push(row);
    },
    async write() {
      if (claimed.length > 0 && !(await insertKeys(tx, claimed))) refuse(new IdempotencyConflict());
    },
  };
}

type KeyRow = Written<ClientMutation, "accountId" | "key" | "deed" | "inputHash" | "sentHash" | "resultId">;

function keyRowOf(viewer: Viewer, deed: string, key: string, values: Json, resultId: string): KeyRow {
  const sentHash = viewer.sentInput ? hashOf(viewer.sentInput()) : null;
  return { accountId: viewer.accountId, key, deed, inputHash: hashOf(values), sentHash, resultId };
}

async function findKeys(tx: EntityManager, requests: readonly KeyedRequest[]): Promise<ClientMutation[]> {
  if (requests.length === 0) return [];
  const rows = await queryPrepared<object>(
    tx,
    "find_idempotency_keys",
    `SELECT ${columnsOf(tx, ClientMutation, "m")} FROM unnest($1::uuid[], $2::text[]) k(account_id, key),
     LATERAL (SELECT * FROM client_mutation WHERE account_id = k.account_id AND key = k.key OFFSET 0) m`,
    [requests.map(({ viewer }) => viewer.accountId), requests.map(({ key }) => key)],
  );
  return rows.map((row) => toEntity(tx, ClientMutation, row));
}

/** Returns whether all were new. Inserts in one order, so that two batches cannot block each other. */
async function insertKeys(tx: EntityManager, keys: readonly KeyRow[]): Promise<boolean> {
  const columns = ["accountId", "key", "deed", "inputHash", "sentHash", "resultId"] as const;
  const inserted: unknown[] = await queryPrepared(
    tx,
    "claim_idempotency_keys",
    `INSERT INTO client_mutation (account_id, key, deed, input_hash, sent_hash, result_id)
     SELECT * FROM unnest($1::uuid[], $2::text[], $3::text[], $4::bytea[], $5::bytea[], $6::uuid[]) ORDER BY 1, 2
     ON CONFLICT (account_id, key) DO NOTHING RETURNING key`,
    columns.map((column) => keys.map((key) => key[column])),
  );
  return inserted.length === keys.length;
}

function isRepeat(used: ClientMutation | KeyRow, viewer: Viewer, mutation: string, values: Json): boolean {
  if (currentMutation(used.deed) !== mutation) return false;
  if (used.inputHash.equals(hashOf(values))) return true;
  if (!viewer.sentInput) return false;
  const sent = viewer.sentInput();
  return used.sentHash
    ? used.sentHash.equals(hashOf(sent))
    : formerValues(mutation, values, sent).some((former) => used.inputHash.equals(hashOf(former)));
}

function hashOf(value: Json): Buffer {
  return createHash("sha256").update(canonicalJson(value)).digest();
}

/** Returns an input as `values`, for mutations that no earlier release had. */
export function asJson(input: object): Json {
  return JSON.parse(JSON.stringify(input)) as Json;
}
