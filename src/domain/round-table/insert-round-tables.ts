import type { Transaction } from "../../event-log/transactions.js";
import { insertInBatches, type SourcedRow } from "../../platform/database/batch-insert.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import type { Delegation } from "../conference/delegations/delegation.entity.js";
import { RoundTable } from "./round-table.entity.js";
import type { Seat } from "./seats/seat.entity.js";

type NewRoundTable = Pick<
  RoundTable,
  "id" | "conferenceId" | "kind" | "code" | "title" | "titleTranslations" | "position" | "state"
> &
  Partial<Pick<RoundTable, "regionId" | "lastRecommendation">>;

/** Creates round tables with their topics in the event log. Throws `DataRejected` like `insertInBatches`. */
export async function insertRoundTables(
  tx: Transaction,
  roundTables: readonly SourcedRow<NewRoundTable>[],
): Promise<void> {
  await insertInBatches(tx, RoundTable, roundTables);
  for (const { row } of roundTables) await tx.createTopic(row.id, row.conferenceId);
}

/** Returns the row of a new seat. Without `beganAt`, it is one with which its round table was created. */
export function newSeat(
  roundTable: Pick<RoundTable, "id" | "kind" | "conferenceId">,
  delegation: Pick<Delegation, "id" | "kind">,
): Omit<Seat, "admits" | "isFromSplit" | "beganAt" | "endedAt" | "callReason" | "calledById"> {
  return {
    id: uuidv7(),
    roundTableId: roundTable.id,
    tableKind: roundTable.kind,
    delegationId: delegation.id,
    delegationKind: delegation.kind,
    conferenceId: roundTable.conferenceId,
  };
}
