import { type EntityManager, In } from "typeorm";
import { insertInBatches, type SourcedRow } from "../../platform/database/batch-insert.js";
import type { Written } from "../../platform/database/written.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { Account } from "../identity/account.entity.js";
import { Participation } from "./participation.entity.js";

type Details = Partial<Pick<Participation, "isSecretariat" | "isCredentialsOfficer" | "externalId">>;
type NewPerson = Pick<Participation, "id" | "accountId" | "displayName"> & Details;

type NewParticipation = Pick<Participation, "id" | "accountId" | "conferenceId">;

/** Creates an account and its participation. */
export async function insertPerson(tx: EntityManager, conferenceId: string, name: string): Promise<NewParticipation> {
  const person = await insertProgram(tx, conferenceId, name);
  await passOnAnnouncements(tx, conferenceId, [person.id]);
  return person;
}

/** Like `insertPerson`, for a hall screen or an API token, which get no notices. */
export async function insertProgram(
  tx: EntityManager,
  conferenceId: string,
  displayName: string,
  details: Partial<Pick<Participation, "isSecretariat" | "apiTokenId">> = {},
): Promise<NewParticipation> {
  const person = { id: uuidv7(), accountId: uuidv7(), conferenceId };
  await tx.insert(Account, { id: person.accountId, conferenceId, displayName });
  await tx.insert(Participation, { ...person, ...details, displayName });
  return person;
}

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
  await passOnAnnouncements(
    tx,
    conferenceId,
    people.map(({ row }) => row.id),
  );
}

/** Gives new people the announcements of a running split. The lock makes a withdrawal wait, so that it finds these notices. */
async function passOnAnnouncements(tx: EntityManager, conferenceId: string, ids: readonly string[]): Promise<void> {
  await tx.query(
    `INSERT INTO notice (id, participation_id, kind, round_table_id, announcement_id, created_at)
     SELECT gen_random_uuid(), person, 'ANNOUNCEMENT', a.round_table_id, a.id, a.made_at FROM unnest($2::uuid[]) person, (
       SELECT * FROM announcement WHERE conference_id = $1 AND ends_with_split AND withdrawn_at IS NULL FOR SHARE) a`,
    [conferenceId, ids],
  );
}

/** The caller checks who may do this, and publishes the event. */
export async function changeParticipations(tx: EntityManager, ids: readonly string[], details: Details): Promise<void> {
  await tx.update(Participation, { id: In(ids) }, details);
}

/** Changes the names of participations and their accounts, without a record. The keys are ids of participations. */
export async function storeNames(tx: EntityManager, names: ReadonlyMap<string, string>): Promise<void> {
  const values = [[...names.keys()], [...names.values()]];
  const rows = "unnest($1::uuid[], $2::text[]) AS n(id, name)";
  await tx.query(
    `UPDATE account a SET display_name = n.name FROM ${rows} JOIN participation p USING (id) WHERE a.id = p.account_id`,
    values,
  );
  await tx.query(`UPDATE participation p SET display_name = n.name FROM ${rows} WHERE p.id = n.id`, values);
}

export async function storeExternalIds(
  tx: EntityManager,
  people: readonly Written<Participation, "id" | "externalId">[],
): Promise<void> {
  if (people.length === 0) return;
  await tx.query(
    "UPDATE participation p SET external_id = n.external_id FROM unnest($1::uuid[], $2::text[]) AS n(id, external_id) WHERE p.id = n.id",
    [people.map(({ id }) => id), people.map(({ externalId }) => externalId)],
  );
}
