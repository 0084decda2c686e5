import type { Transaction } from "../../event-log/transactions.js";
import { publishNewNames } from "../accreditation/correct-names.js";
import type { Participation } from "../conference/participation.entity.js";
import { changeParticipation, storeNames } from "../conference/write-participations.js";
import type { AccessCodeService } from "../identity/access-code.service.js";
import { Account } from "../identity/account.entity.js";
import { anonymiseCodes } from "../identity/write-access-codes.js";
import { storeContacts } from "../mail/store-contacts.js";
import { PersonalDataRecordKind } from "./personal-data.entity.js";
import { recordStep } from "./record-step.js";

/** The name of an anonymised person. Names have no translations. */
const ANONYMISED = "[anonymised]";

/** Ends the access of a person who has no function any more, deletes name and address, and records it. Needs `lockContacts()`. */
export async function forgetPerson(
  tx: Transaction,
  codes: AccessCodeService,
  actor: Participation,
  { id, accountId, conferenceId }: Participation,
): Promise<void> {
  await storeContacts(tx, codes, conferenceId, [{ participationId: id, address: null }]);
  await tx.update(Account, { id: accountId }, { suspendedAt: () => "clock_timestamp()" });
  await codes.revokeAll(tx, accountId);
  await anonymiseCodes(tx, accountId);
  await tx.query("DELETE FROM calendar_feed WHERE account_id = $1", [accountId]);
  await publishNewNames(tx, [id]);
  await changeParticipation(tx, id, { isSecretariat: false, isCredentialsOfficer: false, externalId: null });
  for (const sql of OF_PARTICIPATION) await tx.query(sql, [id]);
  await storeNames(tx, new Map([[id, ANONYMISED]]));
  await recordStep(tx, actor, PersonalDataRecordKind.PERSON_ANONYMISED, id);
}

const OF_PARTICIPATION = [
  "UPDATE presentation_speaker SET office = NULL WHERE participation_id = $1",
  "DELETE FROM join_request WHERE participation_id = $1",
  "DELETE FROM notice WHERE participation_id = $1",
  "DELETE FROM read_mark WHERE participation_id = $1",
  "DELETE FROM reading_language WHERE participation_id = $1",
  "DELETE FROM translation_claim WHERE participation_id = $1",
  "DELETE FROM translation_request WHERE participation_id = $1",
];
