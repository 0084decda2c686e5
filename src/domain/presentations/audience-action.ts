import type { Transaction } from "../../event-log/transactions.js";
import { columnsOf, queryPrepared, toEntity } from "../../platform/database/prepared-statements.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { refuseViewer } from "../refusals.js";
import { requireNotOver } from "../round-table/access.js";
import type { RoomAction } from "../round-table/room-queue.js";

/** Nobody waits for these requests as for a vote, so they wait for each other and leave the database to the votes. */
const DELAY_MS = 100;

/**
 * Returns an action in which each person has one item for a row, such as an answer to a poll. `check` throws a `Refusal` if
 * the row does not allow the item. `write` gets the items by participation. `CountPublisher` publishes the new counts later.
 */
export function audienceAction<Row extends { readonly id: string; readonly roundTableId: string }, Item>(
  subject: new () => Row,
  check: (row: Row, item: Item) => void,
  write: (tx: Transaction, row: Row, items: ReadonlyMap<string, Item>) => Promise<void>,
): RoomAction<Item, Row> {
  return {
    subject,
    delayOf: () => DELAY_MS,
    async prepare(tx, { subjectId, roundTable: { id, state } }) {
      const { tableName } = tx.connection.getMetadata(subject);
      const lock = `SELECT ${columnsOf(tx, subject, "r")} FROM ${tableName} r WHERE id = $1 FOR SHARE`;
      const [found] = await queryPrepared<object>(tx, `share_${tableName}`, lock, [subjectId]);
      const row = toEntity(tx, subject, found ?? refuse(new NotFound()));
      const items = new Map<string, Item>();
      return {
        decide({ admission, item }) {
          if (admission.isHallScreen) refuseViewer("IS_HALL_SCREEN", "A hall screen is not a person.");
          requireNotOver({ id, state });
          check(row, item);
          items.set(admission.participationId, item);
          return row;
        },
        write: () => write(tx, row, items),
      };
    },
  };
}
