import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { columnsOf, KEEP_PLANS, queryPrepared, toEntity } from "../../platform/database/prepared-statements.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { BatchQueue, type Outcome } from "../../platform/kernel/batch-queue.js";
import { refuse, Refusal } from "../../platform/kernel/refusal.js";
import { type Claiming, runEachOnce } from "../identity/key-claim.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseViewer } from "../refusals.js";
import { requireNotOver } from "../round-table/access.js";
import { admissionsOf } from "../round-table/admission.policy.js";
import type { RoundTableState } from "../round-table/round-table.entity.js";

/** What hundreds of people do with one row at the same moment, for example answering a poll. */
export interface CrowdAction<Row, Item> {
  readonly type: new () => Row;
  /** Throws a `Refusal` if the row does not allow this. */
  readonly check: (row: Row, item: Item) => void;
  /** Writes the items by the ids of the participations. It must give the same result if it is repeated. */
  readonly write: (tx: Transaction, row: Row, items: ReadonlyMap<string, Item>) => Promise<void>;
}

interface Request<Item> extends Claiming {
  readonly accountId: string;
  readonly item: Item;
}

/** The maximum number of people in one transaction. */
const MAX_BATCH = 200;
/** Nobody waits for these requests as for a vote, so they wait for each other and leave the database to the votes. */
const DELAY_MS = 100;

/**
 * Records what many people send at the same moment in few transactions, by the same means as votes. They lock only the
 * row and, shared, its round table, so other round tables do not wait. `CountPublisher` publishes the new counts later.
 */
export class CrowdQueue<Row extends { readonly id: string; readonly roundTableId: string }, Item> {
  private readonly queue: BatchQueue<Request<Item>, Row>;

  constructor(
    transactions: Transactions,
    private readonly action: CrowdAction<Row, Item>,
  ) {
    this.queue = new BatchQueue(
      (rowId, requests) =>
        transactions.run(null, (tx) => runEachOnce(tx, requests, (fresh) => this.record(tx, rowId, fresh))),
      {
        maximumBatchSize: MAX_BATCH,
        delayMilliseconds: DELAY_MS,
      },
    );
  }

  /** Returns the row after the item was written. */
  run({ accountId, keyClaim }: Viewer, rowId: string, item: Item): Promise<Row> {
    return this.queue.run(rowId, { accountId, keyClaim, item });
  }

  private async record(tx: Transaction, rowId: string, requests: readonly Request<Item>[]): Promise<Outcome<Row>[]> {
    const accountIds = requests.map(({ accountId }) => accountId);
    const row = await lockShared(tx, this.action.type, rowId, accountIds);
    const people = row ? await readPeople(tx, row.roundTableId, accountIds) : new Map<string, Person>();
    const items = new Map<string, Item>();
    const outcomes = requests.map(({ accountId, item }): Outcome<Row> => {
      try {
        const person = people.get(accountId);
        if (!row || !person) return refuse(new NotFound());
        this.check(row, person, item);
        items.set(person.participation_id, item); // of two requests of one person, the second counts
        return { value: row };
      } catch (error) {
        if (error instanceof Refusal) return { error };
        throw error;
      }
    });
    if (row && items.size > 0) await this.action.write(tx, row, items);
    return outcomes;
  }

  private check(row: Row, { state, is_hall_screen: isHallScreen }: Person, item: Item): void {
    if (isHallScreen) refuseViewer("IS_HALL_SCREEN", "A hall screen is not a person.");
    requireNotOver({ id: row.roundTableId, state });
    this.action.check(row, item);
  }
}

/** A person who is admitted to the round table. */
interface Person {
  readonly account_id: string;
  readonly participation_id: string;
  readonly is_hall_screen: boolean;
  readonly state: RoundTableState;
}

/**
 * Takes the shared lock of the round table and then that of the row. Returns null and locks nothing if nobody is
 * admitted. `lockBallotForVoting()` explains this kind of statement.
 */
async function lockShared<Row extends object>(
  tx: EntityManager,
  type: new () => Row,
  id: string,
  accountIds: readonly string[],
): Promise<Row | null> {
  const { tableName } = tx.connection.getMetadata(type);
  const admitted = admissionsOf(
    `p.account_id = ANY($2::uuid[]) AND t.id = (SELECT round_table_id FROM ${tableName} WHERE id = $1)`,
  );
  const [row] = await queryPrepared<object>(
    tx,
    `lock_shared_${tableName}`,
    `SELECT ${columnsOf(tx, type, "r")}, ${KEEP_PLANS} FROM ${tableName} r
     WHERE r.id = $1 AND (
       SELECT count(pg_advisory_xact_lock_shared(hashtextextended(a.round_table_id::text, 0)))
       FROM (SELECT round_table_id FROM (${admitted}) all_admitted LIMIT 1) a
     ) > 0
     FOR SHARE OF r`,
    [id, accountIds],
  );
  return row ? toEntity(tx, type, row) : null;
}

const PEOPLE = `
  SELECT a.account_id, a.participation_id, t.state, a.is_hall_screen
  FROM (${admissionsOf("p.account_id = ANY($2::uuid[]) AND t.id = $1")}) a
  JOIN round_table t ON t.id = a.round_table_id`;

/** Returns those of these accounts that are admitted to the round table, by account. */
async function readPeople(
  tx: EntityManager,
  roundTableId: string,
  accountIds: readonly string[],
): Promise<Map<string, Person>> {
  const rows = await queryPrepared<Person>(tx, "people_at_round_table", PEOPLE, [roundTableId, accountIds]);
  return new Map(rows.map((row) => [row.account_id, row]));
}
