import { type EntityManager, In } from "typeorm";
import { PersonalDataRecord, PersonalDataRecordKind } from "../personal-data/personal-data.entity.js";
import { refuseViewer } from "../refusals.js";

/** An anonymised person gets no name, address, code or function again, because that would tell who the person was. */
export async function requireNotAnonymised(tx: EntityManager, participationIds: readonly string[]): Promise<void> {
  const where = { subjectId: In([...participationIds]), kind: PersonalDataRecordKind.PERSON_ANONYMISED };
  const found = await tx.findOneBy(PersonalDataRecord, where);
  if (found) refuseViewer("PERSON_ANONYMISED", "This person was anonymised, which cannot be undone.");
}
