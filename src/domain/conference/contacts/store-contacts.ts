import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { requireNotAnonymised } from "../require-not-anonymised.js";
import type { AccessCodeService } from "../../identity/access-code.service.js";
import { isSameAddress } from "./address.rules.js";
import { lockAccounts } from "../../identity/lock-accounts.js";
import { MailAddressRemovedEvent, MailAddressSetEvent } from "./contact.events.js";
import { lockContacts } from "./lock-contacts.js";

/** A value that is left out stays as it is. */
export interface ContactChange {
  readonly participationId: string;
  /** A result of `readAddress`. Null removes the address, with the language and all mails. */
  readonly address?: string | null | undefined;
  /** Null: the default, see `Contact`. It is stored only for people with an address. */
  readonly language?: Locale | null | undefined;
}

interface StoredContact {
  readonly participationId: string;
  readonly accountId: string;
  readonly address: string | null;
  readonly language: Locale | null;
  readonly accessCodeId: string | null;
}

/**
 * Stores addresses and languages of participants of one conference; each person may occur once. A changed address ends the
 * links to the old one, their sign-ins and the waiting mails. The number of statements does not depend on the number of people.
 * Refuses unless the transaction runs for a person of the secretariat or for the server itself.
 */
export async function storeContacts(
  tx: Transaction,
  codes: AccessCodeService,
  conferenceId: string,
  changes: readonly ContactChange[],
): Promise<void> {
  if (changes.length === 0) return;
  await lockContacts(tx, conferenceId);
  await storeLockedContacts(tx, codes, conferenceId, changes);
}

/** The same for a caller that has the lock, and has checked who may do this. */
export async function storeLockedContacts(
  tx: Transaction,
  codes: AccessCodeService,
  conferenceId: string,
  changes: readonly ContactChange[],
): Promise<void> {
  await requireNotAnonymised(
    tx,
    changes.map(({ participationId }) => participationId),
  );
  const stored = await contactsOf(tx, conferenceId, changes);
  const people = changes.map(({ participationId, address, language }) => {
    const before = stored.get(participationId);
    if (!before) throw new Error("A contact needs a participant of the conference.");
    const after = {
      participationId,
      address: address === undefined ? before.address : address,
      language: language === undefined ? before.language : language,
    };
    return { before, after };
  });
  const moved = people.filter(({ before, after }) => !isSameAddress(before.address ?? "", after.address ?? ""));
  await deleteContacts(
    tx,
    codes,
    moved.map(({ before }) => before).filter(({ address }) => address !== null),
  );
  await tx.query(
    `INSERT INTO contact AS c (participation_id, address, language)
     SELECT * FROM jsonb_to_recordset($1) AS r("participationId" uuid, address text, language text) WHERE address IS NOT NULL
     ON CONFLICT (participation_id) DO UPDATE SET address = excluded.address, language = excluded.language
       WHERE (c.address, c.language) IS DISTINCT FROM (excluded.address, excluded.language)`,
    [JSON.stringify(people.map(({ after }) => after))],
  );
  for (const { before, after } of moved) {
    const kind = after.address === null ? MailAddressRemovedEvent : MailAddressSetEvent;
    tx.publish(kind, conferenceId, { accountId: before.accountId });
  }
}

async function contactsOf(
  tx: EntityManager,
  conferenceId: string,
  changes: readonly ContactChange[],
): Promise<Map<string, StoredContact>> {
  const rows: StoredContact[] = await tx.query(
    `SELECT p.id AS "participationId", p.account_id AS "accountId", c.address, c.language, c.access_code_id AS "accessCodeId"
     FROM participation p LEFT JOIN contact c ON c.participation_id = p.id WHERE p.conference_id = $1 AND p.id = ANY($2)`,
    [conferenceId, changes.map(({ participationId }) => participationId)],
  );
  return new Map(rows.map((row) => [row.participationId, row]));
}

async function deleteContacts(
  tx: Transaction,
  codes: AccessCodeService,
  contacts: readonly StoredContact[],
): Promise<void> {
  if (contacts.length === 0) return;
  const invited = contacts.filter(({ accessCodeId }) => accessCodeId !== null);
  const codeIds = invited.map(({ accessCodeId }) => accessCodeId!);
  await lockAccounts(
    tx,
    invited.map(({ accountId }) => accountId),
  );
  await codes.revokeMany(tx, codeIds);
  // If the address was wrong, its owner could have created API tokens or webhooks.
  const staff: { account_id: string }[] = await tx.query(
    `SELECT DISTINCT p.account_id FROM sign_in_session s JOIN participation p ON p.account_id = s.account_id
     WHERE s.access_code_id = ANY($1) AND p.is_secretariat`,
    [codeIds],
  );
  for (const { account_id: accountId } of staff) await codes.revokeProgramAccess(tx, [accountId]);
  const ids = contacts.map(({ participationId }) => participationId);
  for (const table of ["mail", "mail_link", "contact"])
    await tx.query(`DELETE FROM ${table} WHERE participation_id = ANY($1)`, [ids]);
}
