import { In } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { publishNewNames } from "../accreditation/correct-names.js";
import type { Participation } from "../conference/participation.entity.js";
import { changeParticipations, storeNames } from "../conference/write-participations.js";
import type { AccessCodeService } from "../identity/access-code.service.js";
import { Account } from "../identity/account.entity.js";
import { anonymiseCodes } from "../identity/write-access-codes.js";
import { storeLockedContacts } from "../conference/contacts/store-contacts.js";
import { PersonalDataRecordKind } from "./personal-data.entity.js";
import { recordSteps } from "./record-step.js";

/** The name of an anonymised person. Names have no translations. */
const ANONYMISED = "[anonymised]";

/** Ends the access of people who have no function any more, deletes names and addresses, and records it. Needs `lockContacts()`. */
export async function forgetPeople(
  tx: Transaction,
  codes: AccessCodeService,
  actor: Participation,
  people: readonly Participation[],
): Promise<void> {
  const ids = people.map(({ id }) => id);
  const accountIds = people.map(({ accountId }) => accountId);
  const contacts = ids.map((participationId) => ({ participationId, address: null }));
  await storeLockedContacts(tx, codes, actor.conferenceId, contacts);
  await tx.update(Account, { id: In(accountIds) }, { suspendedAt: () => "clock_timestamp()" });
  await codes.revokeAll(tx, accountIds);
  await anonymiseCodes(tx, accountIds);
  await tx.query("DELETE FROM calendar_feed WHERE account_id = ANY($1)", [accountIds]);
  await publishNewNames(tx, ids);
  await changeParticipations(tx, ids, { isSecretariat: false, isCredentialsOfficer: false, externalId: null });
  for (const sql of OF_PARTICIPATION) await tx.query(sql, [ids]);
  await storeNames(tx, new Map(ids.map((id) => [id, ANONYMISED])));
  await recordSteps(tx, actor, PersonalDataRecordKind.PERSON_ANONYMISED, ids);
}

const OF_PARTICIPATION = [
  "UPDATE presentation_speaker SET office = NULL WHERE participation_id = ANY($1)",
  "DELETE FROM join_request WHERE participation_id = ANY($1)",
  "DELETE FROM notice WHERE participation_id = ANY($1)",
  "DELETE FROM read_mark WHERE participation_id = ANY($1)",
  "DELETE FROM reading_language WHERE participation_id = ANY($1)",
  "DELETE FROM translation_claim WHERE participation_id = ANY($1)",
  "DELETE FROM translation_request WHERE participation_id = ANY($1)",
];
