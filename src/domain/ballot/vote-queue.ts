import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { LOCKING_BATCHES } from "../../platform/database/connection-shares.js";
import { isTemporary } from "../../platform/database/errors.js";
import { BatchQueue, type Outcome } from "../../platform/kernel/batch-queue.js";

/**
 * Returns a queue of votes by ballot id. Votes on one ballot must wait for the lock of its row anyway, so those that wait
 * share a transaction. If it fails, each is tried alone, so that one cannot fail the others. `record` must begin with
 * `lockBallotForVoting()`.
 */
export function voteQueue<Vote, Receipt>(
  transactions: Transactions,
  record: (tx: Transaction, ballotId: string, votes: readonly Vote[]) => Promise<Outcome<Receipt>[]>,
): BatchQueue<Vote, Receipt> {
  const recordBatch = async (ballotId: string, votes: readonly Vote[]): Promise<Outcome<Receipt>[]> => {
    try {
      return await transactions.run(null, (tx) => record(tx, ballotId, votes), "urgent");
    } catch (error) {
      // After a fault such as a lost connection it is unknown whether the votes were committed, so every voter gets the
      // error. A client that sends the vote again with the same key finds out.
      if (votes.length === 1 || isTemporary(error)) return votes.map(() => ({ error }));
    }
    const outcomes: Outcome<Receipt>[] = [];
    for (const vote of votes) outcomes.push(...(await recordBatch(ballotId, [vote])));
    return outcomes;
  };
  return new BatchQueue(recordBatch, LOCKING_BATCHES);
}
