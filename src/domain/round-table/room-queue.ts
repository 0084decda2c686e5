import type { EntityManager } from "typeorm";
import { transactionQueue } from "../../event-log/transaction-queue.js";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { anyOf, inOneRoundTrip, queryPrepared } from "../../platform/database/prepared-statements.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import type { BatchPacing, BatchQueue, Outcome } from "../../platform/kernel/batch-queue.js";
import { outcomeOf, refuse } from "../../platform/kernel/refusal.js";
import { type Claiming, runEachOnce } from "../identity/key-claim.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { acquireRoundTableLock, type RoundTableAccess } from "./access.js";
import { type Admission, type AdmissionRow, admissionsOf, toAdmission } from "./admission.policy.js";
import type { RoundTableState } from "./round-table.entity.js";

/** What a whole room does with one subject at the same moment, for example answering a poll. */
export interface RoomAction<Item, Result> extends BatchPacing<Item> {
  readonly subject: new () => { readonly id: string; readonly roundTableId: string };
  /** Locks and reads what the requests need. It runs again if the transaction is repeated. */
  readonly prepare: (tx: Transaction, batch: RoomBatch<Item>) => Promise<Recorder<Item, Result>>;
}

/** The requests of admitted people, in the order of their arrival. The round table has its shared lock. */
export interface RoomBatch<Item> {
  readonly subjectId: string;
  readonly roundTable: Pick<RoundTableAccess["roundTable"], "id" | "state" | "isConferenceClosed">;
  readonly requests: readonly RoomRequest<Item>[];
}

export interface RoomRequest<Item> {
  /** The transaction runs for no account, so an event names its actor with `by`. */
  readonly accountId: string;
  readonly admission: Admission;
  readonly item: Item;
}

export interface Recorder<Item, Result> {
  /**
   * Decides a request in memory, and must see what the earlier ones have changed. A `Refusal` rolls nothing back, so it
   * must come before the first change or event.
   */
  readonly decide: (request: RoomRequest<Item>) => Result;
  /** Stores the changes of all requests. It is not called if all were refused. */
  readonly write: () => Promise<void>;
}

interface Queued<Item> extends Claiming {
  readonly accountId: string;
  readonly item: Item;
}

/**
 * Records the requests about one subject that arrive together in one transaction, with a fixed number of statements. Each has
 * its own outcome and idempotency key, as if they had come in turn. A batch that waits for a lock holds up no other subject.
 */
export class RoomQueue<Item, Result> {
  private readonly queue: BatchQueue<Queued<Item>, Result>;

  constructor(
    transactions: Transactions,
    private readonly action: RoomAction<Item, Result>,
  ) {
    this.queue = transactionQueue(transactions, (tx, subjectId, queued) => this.recordOnce(tx, subjectId, queued), {
      delayOf: ({ item }) => action.delayOf?.(item) ?? 0,
      intervalMilliseconds: action.intervalMilliseconds ?? 0,
    });
  }

  /** Returns after the commit. Throws `NotFound` if there is no such subject, or if the viewer is not admitted. */
  run({ accountId, keyClaim }: Viewer, subjectId: string, item: Item): Promise<Result> {
    return this.queue.run(subjectId, { accountId, keyClaim, item });
  }

  private async recordOnce(
    tx: Transaction,
    subjectId: string,
    queued: readonly Queued<Item>[],
  ): Promise<Outcome<Result>[]> {
    const finding = findRoundTableId(tx, this.action.subject, subjectId, accountIdsOf(queued));
    const [, outcomes] = await inOneRoundTrip([
      finding,
      runEachOnce(tx, queued, async (fresh) => this.record(tx, await finding, subjectId, fresh)),
    ]);
    return outcomes;
  }

  private async record(
    tx: Transaction,
    roundTableId: string | null,
    subjectId: string,
    queued: readonly Queued<Item>[],
  ): Promise<Outcome<Result>[]> {
    const rows = roundTableId ? await lockForAdmitted(tx, roundTableId, accountIdsOf(queued)) : [];
    if (!rows[0]) return queued.map(() => outcomeOf(() => refuse(new NotFound())));
    const { round_table_id: id, state, is_conference_closed: isConferenceClosed } = rows[0];
    const admissions = new Map(rows.map((row) => [row.account_id, toAdmission(row)]));
    const requests = queued.map(({ accountId, item }) => {
      const admission = admissions.get(accountId);
      return admission ? { accountId, admission, item } : null;
    });
    const { decide, write } = await this.action.prepare(tx, {
      subjectId,
      roundTable: { id, state, isConferenceClosed },
      requests: requests.filter((request) => request !== null),
    });
    const outcomes = requests.map((request) => outcomeOf(() => decide(request ?? refuse(new NotFound()))));
    if (outcomes.some((outcome) => "value" in outcome)) await write();
    return outcomes;
  }
}

/** Returns the delegations to which the senders belong. */
export const ownDelegationIds = (requests: readonly RoomRequest<unknown>[]): string[] =>
  requests.flatMap(({ admission }) => admission.seat?.delegationId ?? []);

/** Records one request outside of the queue. The round table must be locked. */
export async function recordAlone<Item, Result>(
  tx: Transaction,
  prepare: RoomAction<Item, Result>["prepare"],
  subject: Omit<RoomBatch<Item>, "requests">,
  request: RoomRequest<Item>,
): Promise<Result> {
  const { decide, write } = await prepare(tx, { ...subject, requests: [request] });
  const result = decide(request);
  await write();
  return result;
}

interface AdmittedRow extends AdmissionRow {
  account_id: string;
  state: RoundTableState;
  is_conference_closed: boolean;
}

const ADMITTED = `
  SELECT a.*, t.state, (SELECT state = 'CLOSED' FROM conference WHERE id = t.conference_id) AS is_conference_closed
  FROM (${admissionsOf("p.account_id = ANY($2::uuid[]) AND t.id = $1")}) a
  JOIN round_table t ON t.id = a.round_table_id`;

const accountIdsOf = (queued: readonly Queued<unknown>[]): string[] => queued.map(({ accountId }) => accountId);

/** Returns null if none of the accounts is admitted, so that they lock nothing. */
async function findRoundTableId(
  tx: EntityManager,
  subject: new () => object,
  subjectId: string,
  accountIds: readonly string[],
): Promise<string | null> {
  const { tableName } = tx.connection.getMetadata(subject);
  const admitted = admissionsOf(
    `p.account_id = ${anyOf("$2")} AND t.id = (SELECT round_table_id FROM ${tableName} WHERE id = $1)`,
  );
  const [found] = await queryPrepared<{ id: string }>(
    tx,
    `round_table_of_${tableName}`,
    `SELECT round_table_id AS id FROM (${admitted} LIMIT 1) a`,
    [subjectId, accountIds],
  );
  return found?.id ?? null;
}

/** Returns the accounts that are admitted once the round table is locked. */
async function lockForAdmitted(
  tx: EntityManager,
  roundTableId: string,
  accountIds: readonly string[],
): Promise<AdmittedRow[]> {
  const [, rows] = await inOneRoundTrip([
    acquireRoundTableLock(tx, roundTableId, "share"),
    queryPrepared<AdmittedRow>(tx, "admitted_accounts", ADMITTED, [roundTableId, accountIds]),
  ]);
  return rows;
}
