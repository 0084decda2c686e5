import type { EntityManager } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { insertInBatches } from "../../platform/database/batch-insert.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import type { Participation } from "../conference/participation.entity.js";
import { PERSONAL_DATA_ROWS } from "../conference/personal-data.audit.js";
import { storeNames } from "../conference/write-participations.js";
import { PersonalDataRecord, PersonalDataRecordKind } from "../personal-data/personal-data.entity.js";
import { NameCorrectedEvent, PersonRenamedEvent } from "./accreditation.events.js";

/** New names by the ids of participations. */
type Names = ReadonlyMap<string, string>;

/** Changes names, records each correction and publishes it. The conference must be locked, and nobody anonymised. */
export async function correctNames(
  tx: Transaction,
  { id: recordedById, conferenceId }: Participation,
  names: Names,
): Promise<void> {
  if (names.size === 0) return;
  await storeNames(tx, names);
  const kind = PersonalDataRecordKind.NAME_CORRECTED;
  const records = [...names.keys()].map((subjectId) => ({
    id: uuidv7(),
    conferenceId,
    kind,
    subjectId,
    recordedById,
    renewedHashes: {},
  }));
  await insertInBatches(
    tx,
    PersonalDataRecord,
    records.map((row) => ({ path: [], row })),
  );
  await tx.audit(PERSONAL_DATA_ROWS, { id: records.map(({ id }) => id) });
  for (const { id: recordId, subjectId } of records)
    tx.publish(NameCorrectedEvent, conferenceId, { recordId, subjectId }, { carriesAuditRows: true });
  await publishNewNames(tx, [...names.keys()]);
}

/** Tells the round tables that can show these people. Call it before they lose a role in the conference. */
export async function publishNewNames(tx: Transaction, participationIds: readonly string[]): Promise<void> {
  const showing = Map.groupBy(await roundTablesShowing(tx, participationIds), (row) => row.participationId);
  for (const participationId of participationIds) {
    const topicIds = (showing.get(participationId) ?? []).map(({ id }) => id);
    tx.publish(PersonRenamedEvent, topicIds, { participationId });
  }
}

/** Where each person is or was admitted, has written, or is named as a speaker. The plenary also has the texts of the regions. */
function roundTablesShowing(
  tx: EntityManager,
  participationIds: readonly string[],
): Promise<{ participationId: string; id: string }[]> {
  return tx.query(
    `SELECT p.id AS "participationId", t.id FROM participation p JOIN round_table t ON t.conference_id = p.conference_id
     WHERE p.id = ANY($1) AND (p.is_secretariat OR p.is_credentials_officer OR t.kind = 'PLENARY' OR t.id IN (
       SELECT s.round_table_id FROM delegate d JOIN seat s ON s.delegation_id = d.delegation_id WHERE d.participation_id = p.id
       UNION SELECT round_table_id FROM appointment WHERE participation_id = p.id
       UNION SELECT round_table_id FROM comment WHERE author_id = p.id
       UNION SELECT x.round_table_id FROM presentation_speaker k JOIN presentation x ON x.id = k.presentation_id
             WHERE k.participation_id = p.id))`,
    [participationIds],
  );
}
