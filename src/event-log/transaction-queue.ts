import { LOCKING_BATCHES } from "../platform/database/connection-shares.js";
import { isTemporary } from "../platform/database/errors.js";
import { type BatchPacing, BatchQueue, type Outcome } from "../platform/kernel/batch-queue.js";
import type { Transaction, Transactions } from "./transactions.js";

/**
 * Returns a queue in which the requests about one subject share a transaction. If it fails, each is tried alone, so that
 * one cannot fail the others.
 */
export function transactionQueue<Request, Result>(
  transactions: Transactions,
  record: (tx: Transaction, subjectId: string, requests: readonly Request[]) => Promise<Outcome<Result>[]>,
  { kind = "ahead", ...pacing }: BatchPacing<Request> & { kind?: "urgent" | "ahead" } = {},
): BatchQueue<Request, Result> {
  const recordBatch = async (subjectId: string, requests: readonly Request[]): Promise<Outcome<Result>[]> => {
    try {
      return await transactions.run(null, (tx) => record(tx, subjectId, requests), kind);
    } catch (error) {
      // After a fault such as a lost connection it is unknown whether the batch was committed, so everybody gets the
      // error. A client that sends its request again with the same key finds out.
      if (requests.length === 1 || isTemporary(error)) return requests.map(() => ({ error }));
    }
    const outcomes: Outcome<Result>[] = [];
    for (const request of requests) outcomes.push(...(await recordBatch(subjectId, [request])));
    return outcomes;
  };
  return new BatchQueue(recordBatch, { ...LOCKING_BATCHES, ...pacing });
}
