import { type EntityManager, In } from "typeorm";
import { insertInBatches } from "../../platform/database/batch-insert.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { Participation } from "../conference/participation.entity.js";
import { insertPeople, storeExternalIds } from "../conference/write-participations.js";
import { Delegate, DelegateFunction } from "../conference/delegations/delegate.entity.js";
import type { PlannedRow } from "./enrolment-rows.rules.js";
import { HEAD } from "./enrolment.rules.js";
import { setsExternalId } from "./external-ids.rules.js";

/** A delegate whom the list added. */
export interface AddedDelegate {
  readonly delegateId: string;
  readonly participationId: string;
  /** The account of a former delegate, whose subscriptions must be checked again; null for a new person. */
  readonly existingAccountId: string | null;
}

/**
 * Writes the planned changes. The number of statements does not depend on the length of the list. The previous head changes
 * function first, because a unique index allows only one head. The path of a `DataRejected` is the index of the row.
 */
export async function writeEnrolment(
  tx: EntityManager,
  conferenceId: string,
  rows: readonly PlannedRow[],
): Promise<Map<PlannedRow, AddedDelegate>> {
  const changes = rows.filter((row) => row.action === "CHANGE_FUNCTION");
  const isHead = (row: PlannedRow): boolean => row.function === HEAD;
  await setFunctions(
    tx,
    changes.filter((row) => !isHead(row)),
  );
  const added = await addPeople(tx, conferenceId, rows);
  await setFunctions(tx, changes.filter(isHead));
  const identified = rows
    .filter(setsExternalId)
    .map((row) => ({ id: (row.member ?? row.former)!.participationId, externalId: row.externalId ?? null }));
  await storeExternalIds(tx, identified);
  return added;
}

async function setFunctions(tx: EntityManager, rows: readonly PlannedRow[]): Promise<void> {
  if (rows.length === 0) return;
  await tx.query(
    "UPDATE delegate d SET function = n.function FROM unnest($1::uuid[], $2::text[]) AS n(id, function) WHERE d.id = n.id",
    [rows.map((row) => row.member!.delegateId), rows.map((row) => row.function)],
  );
}

async function addPeople(
  tx: EntityManager,
  conferenceId: string,
  all: readonly PlannedRow[],
): Promise<Map<PlannedRow, AddedDelegate>> {
  const indexes = new Map(all.map((row, index) => [row, index]));
  const rows = all.filter((row) => row.action === "ADD");
  const returning = await tx.findBy(Participation, {
    id: In(rows.flatMap(({ former }) => former?.participationId ?? [])),
  });
  const accounts = new Map(returning.map((one) => [one.id, one.accountId]));
  const added = new Map<PlannedRow, AddedDelegate>();
  for (const row of rows) {
    const participationId = row.former?.participationId ?? uuidv7();
    added.set(row, { delegateId: uuidv7(), participationId, existingAccountId: accounts.get(participationId) ?? null });
  }
  const people = [...added]
    .filter(([row]) => !row.former)
    .map(([row, { participationId }]) => ({
      path: [indexes.get(row)!],
      row: { id: participationId, accountId: uuidv7(), displayName: row.name, externalId: row.externalId ?? null },
    }));
  const delegates = [...added].map(([row, { delegateId, participationId }]) => ({
    path: [indexes.get(row)!],
    row: {
      id: delegateId,
      delegationId: row.delegation!.id,
      participationId,
      conferenceId,
      function: DelegateFunction[row.function as DelegateFunction],
    },
  }));
  await insertPeople(tx, conferenceId, people);
  await insertInBatches(tx, Delegate, delegates);
  return added;
}
