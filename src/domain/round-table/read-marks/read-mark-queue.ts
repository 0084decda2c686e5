import type { EntityManager } from "typeorm";
import { transactionQueue } from "../../../event-log/transaction-queue.js";
import type { Transactions } from "../../../event-log/transactions.js";
import { queryPrepared } from "../../../platform/database/prepared-statements.js";
import { joinKey } from "../../../platform/graphql/context.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { requireId } from "../../../platform/graphql/input.js";
import { findAllIn } from "../../../platform/graphql/row-loaders.js";
import type { BatchQueue, Outcome } from "../../../platform/kernel/batch-queue.js";
import { Refusal } from "../../../platform/kernel/refusal.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { type Admission, admissionByAccount } from "../admission.policy.js";

/** Finds the subject of an idea or a comment. Without `mayRead`, everybody who is admitted may read it. */
type FindSubject<Subject> = (
  tx: EntityManager,
  readId: string,
) => Promise<{ readonly subject: Subject; readonly mayRead?: (admission: Admission) => boolean } | null>;

/**
 * Stores read marks in batches, because all pages of a room mark the newest entry at the same moment. Nobody else is affected,
 * so it does not lock the round table. A mark only moves forward, so a late request of another device does no harm.
 */
export class ReadMarkQueue<Subject extends { readonly id: string; readonly roundTableId: string }> {
  private readonly queue: BatchQueue<string, Subject>;

  constructor(
    transactions: Transactions,
    private readonly findSubject: FindSubject<Subject>,
  ) {
    this.queue = transactionQueue(transactions, (tx, readId, accountIds) => this.record(tx, readId, accountIds));
  }

  /** Throws `NotFound` if the viewer may not read this entry. */
  mark({ accountId }: Viewer, readId: string): Promise<Subject> {
    return this.queue.run(requireId(readId), accountId);
  }

  private async record(tx: EntityManager, readId: string, accountIds: readonly string[]): Promise<Outcome<Subject>[]> {
    const found = await this.findSubject(tx, readId);
    if (!found) return accountIds.map(notFound);
    const { subject, mayRead } = found;
    const keys = accountIds.map((accountId) => joinKey(accountId, subject.roundTableId));
    const admissions = await findAllIn(tx, admissionByAccount, keys);
    const readers = new Map([...admissions].filter(([, admission]) => mayRead?.(admission) ?? true));
    const participationIds = [...readers.values()].map(({ participationId }) => participationId);
    if (readers.size > 0) await queryPrepared(tx, "move_read_marks", MOVE, [participationIds, subject.id, readId]);
    return keys.map((key) => (readers.has(key) ? { value: subject } : notFound()));
  }
}

const notFound = (): Outcome<never> => ({ error: new Refusal(new NotFound()) });

// In one order, so that two batches cannot block each other.
const MOVE = `
  INSERT INTO read_mark AS m (participation_id, subject_id, last_read_id)
  SELECT id, $2::uuid, $3::uuid FROM unnest($1::uuid[]) id ORDER BY id
  ON CONFLICT (participation_id, subject_id) DO UPDATE SET last_read_id = $3 WHERE m.last_read_id < $3`;
