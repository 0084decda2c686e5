import type { EntityManager } from "typeorm";
import type { EventClass } from "../../event-log/declared-event.js";
import type { Transaction } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { PERSONAL_DATA_ROWS } from "../conference/personal-data.audit.js";
import { holdStructure, lockConference } from "../conference/lock-conference.js";
import { Participation } from "../conference/participation.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseViewer } from "../refusals.js";
import { PersonalDataRecord, type PersonalDataRecordKind, type RenewedHashes } from "./personal-data.entity.js";
import { PersonAnonymisedEvent, type RecordPayload, TextErasedEvent } from "./personal-data.events.js";

const EVENTS: { readonly [kind in PersonalDataRecordKind]?: EventClass<RecordPayload> } = {
  PERSON_ANONYMISED: PersonAnonymisedEvent,
};

/** Records an erasure in its table and in the audit trail. `correctNames()` records corrections. */
export async function recordStep(
  tx: Transaction,
  actor: Participation,
  kind: PersonalDataRecordKind,
  subjectId: string,
  renewedHashes: RenewedHashes = {},
): Promise<PersonalDataRecord> {
  const [id] = await recordSteps(tx, actor, kind, [subjectId], renewedHashes);
  return tx.findOneByOrFail(PersonalDataRecord, { id: id! });
}

/** Who takes a step. In a practice copy it can be nobody, because its rows may not refer to another conference. */
export interface Recorder {
  readonly id: string | null;
  readonly conferenceId: string;
}

/** The same for several subjects. Returns the ids of the records. */
export async function recordSteps(
  tx: Transaction,
  { id: recordedById, conferenceId }: Recorder,
  kind: PersonalDataRecordKind,
  subjectIds: readonly string[],
  renewedHashes: RenewedHashes = {},
): Promise<string[]> {
  const records = subjectIds.map((subjectId) => ({
    id: uuidv7(),
    conferenceId,
    kind,
    subjectId,
    recordedById,
    renewedHashes,
  }));
  const ids = records.map(({ id }) => id);
  await tx.insert(PersonalDataRecord, records);
  await tx.audit(PERSONAL_DATA_ROWS, { id: ids });
  for (const { id: recordId, subjectId } of records)
    tx.publish(EVENTS[kind] ?? TextErasedEvent, conferenceId, { recordId, subjectId }, { carriesAuditRows: true });
  return ids;
}

export const ACTION = "Correcting and erasing personal data";

/**
 * Locks the viewer's conference, so that its corrections and erasures follow each other, and returns the viewer's
 * participation. Refuses everybody but the secretariat, before it looks at what they have named.
 */
export async function lockAsSecretariat(tx: EntityManager, viewer: Viewer): Promise<Participation> {
  const seen = (await tx.findOneBy(Participation, { accountId: viewer.accountId })) ?? refuse(new NotFound());
  await holdStructure(tx, seen.conferenceId);
  await lockConference(tx, viewer, seen.conferenceId, ACTION);
  // A colleague may have anonymised the viewer during the wait.
  const actor = await tx.findOneByOrFail(Participation, { id: seen.id });
  return actor.isSecretariat ? actor : refuseViewer("SECRETARIAT_ONLY");
}
