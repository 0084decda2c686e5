import type { EntityManager } from "typeorm";
import { insertInBatches, type SourcedRow } from "../../platform/database/batch-insert.js";
import { Account } from "../identity/account.entity.js";
import { Participation } from "./participation.entity.js";

type NewPerson = Pick<Participation, "id" | "accountId" | "displayName" | "isSecretariat" | "isCredentialsOfficer">;

/** Creates an account and a participation for each person. Throws `DataRejected` like `insertInBatches`. */
export async function insertPeople(
  tx: EntityManager,
  conferenceId: string,
  people: readonly SourcedRow<NewPerson>[],
): Promise<void> {
  await insertInBatches(
    tx,
    Account,
    people.map(({ path, row }) => ({ path, row: { id: row.accountId, conferenceId, displayName: row.displayName } })),
  );
  await insertInBatches(
    tx,
    Participation,
    people.map(({ path, row }) => ({ path, row: { ...row, conferenceId } })),
  );
}
