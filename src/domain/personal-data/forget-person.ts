import type { Transaction } from "../../event-log/transactions.js";
import { storeNames } from "../accreditation/correct-names.js";
import type { Participation } from "../conference/participation.entity.js";
import type { AccessCodeService } from "../identity/access-code.service.js";
import { Account } from "../identity/account.entity.js";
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
  for (const sql of OF_ACCOUNT) await tx.query(sql, [accountId]);
  for (const sql of OF_PARTICIPATION) await tx.query(sql, [id]);
  await storeNames(tx, new Map([[id, ANONYMISED]]));
  await recordStep(tx, actor, PersonalDataRecordKind.PERSON_ANONYMISED, id);
}

const OF_ACCOUNT = [
  "DELETE FROM one_time_code WHERE link_id IN (SELECT id FROM access_code WHERE account_id = $1)",
  "UPDATE access_code SET issuer = NULL, subject = NULL, email = NULL, revoked_at = coalesce(revoked_at, clock_timestamp()) WHERE account_id = $1",
  "DELETE FROM calendar_feed WHERE account_id = $1",
];

const OF_PARTICIPATION = [
  "UPDATE participation SET is_secretariat = false, is_credentials_officer = false, external_id = NULL WHERE id = $1",
  "UPDATE presentation_speaker SET office = NULL WHERE participation_id = $1",
  "DELETE FROM join_request WHERE participation_id = $1",
  "DELETE FROM notice WHERE participation_id = $1",
  "DELETE FROM read_mark WHERE participation_id = $1",
  "DELETE FROM reading_language WHERE participation_id = $1",
  "DELETE FROM translation_claim WHERE participation_id = $1",
  "DELETE FROM translation_request WHERE participation_id = $1",
];
