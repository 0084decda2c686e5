import type { Transaction, Transactions } from "../../event-log/transactions.js";
import type { Keys } from "../../platform/auth/keys.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireDistinct, requireId, requireOneOf, requireText } from "../../platform/graphql/input.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Participation } from "../../domain/conference/participation.entity.js";
import type { AccessCodeService } from "../../domain/identity/access-code.service.js";
import { AccessCodeRejected } from "../../domain/identity/identity.errors.js";
import { lockLinkOwner } from "../../domain/identity/mail-links.js";
import type { Viewer } from "../../domain/identity/viewer.policy.js";
import { refuseInput, refuseState } from "../../domain/refusals.js";
import { ADDRESS_PROBLEM, readAddress } from "../../domain/conference/contacts/address.rules.js";
import { lockAccounts } from "../../domain/identity/lock-accounts.js";
import { lockContacts } from "../../domain/conference/contacts/lock-contacts.js";
import { MailKind, RecipientStatus } from "./mail.enums.js";
import { InvitationQueuedEvent, RemindersQueuedEvent } from "./mail.events.js";
import { DUE_FOR_REMINDER, recipientById, RECIPIENTS } from "./mail.loaders.js";
import {
  MAXIMUM_NAMED_PEOPLE,
  MAXIMUM_NOTE_LENGTH,
  type SendInvitationsInput,
  type SendRemindersInput,
  type SetContactInput,
} from "./mail.inputs.js";
import type { MailRecipient } from "./mail.types.js";
import { grantAccess, queueMails } from "./queue-mails.js";
import { storeContacts } from "../../domain/conference/contacts/store-contacts.js";

/** Of one person, in 24 hours. It limits what somebody who has an old link can send to its owner. */
export const MAXIMUM_LINKS_PER_DAY = 20;

const { NOT_INVITED, WAITING, FAILED, ACCESS_ENDED } = RecipientStatus;
const INVITED_TOGETHER: readonly RecipientStatus[] = [NOT_INVITED, WAITING, FAILED, ACCESS_ENDED];

interface Invitee {
  readonly id: string;
  readonly accountId: string;
  readonly address: string | null;
  readonly status: RecipientStatus;
}

/** Sets addresses and queues mails. `MailSender` sends them after the commit. */
export class MailService {
  constructor(
    private readonly transactions: Transactions,
    private readonly codes: AccessCodeService,
    private readonly keys: Keys,
    private readonly isOn: boolean,
  ) {}

  /** Also works while e-mail is off, so that a stored address can always be removed. */
  async setContact(viewer: Viewer, input: SetContactInput): Promise<MailRecipient> {
    const participationId = requireId(input.participationId);
    return this.transactions.run(viewer, async (tx) => {
      const person = (await tx.findOneBy(Participation, { id: participationId })) ?? refuse(new NotFound());
      await lockContacts(tx, person.conferenceId);
      if (!(await findIn(tx, recipientById, participationId))) refuse(new NotFound());
      const address =
        input.address == null
          ? input.address
          : (readAddress(input.address) ?? refuseInput("ADDRESS_INVALID", "address", ADDRESS_PROBLEM));
      await storeContacts(tx, this.codes, person.conferenceId, [
        { participationId, address, language: input.language },
      ]);
      return (await findIn(tx, recipientById, participationId))!;
    });
  }

  /** Returns the number of queued invitations. */
  async invite(viewer: Viewer, input: SendInvitationsInput): Promise<number> {
    const conferenceId = requireId(input.conferenceId);
    const ids = input.participationIds?.map(requireId) ?? null;
    const status = input.status ?? null;
    return this.transactions.run(viewer, async (tx) => {
      await lockContacts(tx, conferenceId);
      requireChoice(ids, status);
      const note =
        input.note == null ? null : input.note.trim() && requireText("note", input.note, MAXIMUM_NOTE_LENGTH);
      this.requireOn();
      const invitees = await lockInvitees(tx, conferenceId, ids, status);
      const inviteeIds = invitees.map(({ id }) => id);
      await grantAccess(tx, conferenceId, inviteeIds);
      await queueMails(tx, MailKind.INVITATION, inviteeIds, note);
      for (const { accountId } of invitees) tx.publish(InvitationQueuedEvent, conferenceId, { accountId });
      return invitees.length;
    });
  }

  /**
   * Returns the number of queued reminders. They go to all invited people, whether they have answered a consultation or not:
   * any other choice would show in the counts or in the states of the mails.
   */
  async remind(viewer: Viewer, input: SendRemindersInput): Promise<number> {
    const conferenceId = requireId(input.conferenceId);
    return this.transactions.run(viewer, async (tx) => {
      await lockContacts(tx, conferenceId);
      this.requireOn();
      const people: { id: string }[] = await tx.query(`SELECT id FROM ${DUE_FOR_REMINDER} d WHERE conference_id = $1`, [
        conferenceId,
      ]);
      const ids = people.map(({ id }) => id);
      await queueMails(tx, MailKind.REMINDER, ids);
      if (ids.length > 0) tx.publish(RemindersQueuedEvent, conferenceId, { people: ids.length });
      return ids.length;
    });
  }

  /**
   * Queues a new link for the owner of an earlier one. This publishes no event: the secretariat would learn who signs in while
   * a consultation is open.
   */
  async requestLink(token: string): Promise<void> {
    await this.transactions.run(null, async (tx) => {
      const { participationId } = (await lockLinkOwner(tx, this.keys, token)) ?? refuse(new AccessCodeRejected());
      this.requireOn();
      const [recent]: { links: number; isOnItsWay: boolean }[] = await tx.query(
        `SELECT count(*)::int AS links, EXISTS (SELECT FROM mail WHERE participation_id = $1 AND kind = 'NEW_LINK'
           AND queued_at > greatest(now() - interval '1 minute', (SELECT max(s.created_at)
             FROM sign_in_session s JOIN participation p USING (account_id) WHERE p.id = $1))) AS "isOnItsWay"
         FROM mail_link WHERE participation_id = $1 AND created_at > now() - interval '24 hours'`,
        [participationId],
      );
      if (recent!.isOnItsWay) return;
      if (recent!.links >= MAXIMUM_LINKS_PER_DAY) {
        const message = `A person can get ${MAXIMUM_LINKS_PER_DAY} links in 24 hours. Use the newest mail, or ask the secretariat.`;
        refuseState("QUOTA_REACHED", "FULL", message);
      }
      await queueMails(tx, MailKind.NEW_LINK, [participationId]);
    });
  }

  private requireOn(): void {
    if (!this.isOn)
      refuseState("MAIL_OFF", "OFF", "E-mail is not set up on this server. Ask its operator, or issue access codes.");
  }
}

function requireChoice(ids: readonly string[] | null, status: RecipientStatus | null): void {
  requireOneOf({ participationIds: ids, status });
  if (status && !INVITED_TOGETHER.includes(status))
    refuseInput("VALUE_INVALID", "status", `The status must be one of ${INVITED_TOGETHER.join(", ")}.`);
  if (!ids) return;
  if (ids.length < 1 || ids.length > MAXIMUM_NAMED_PEOPLE)
    refuseInput("VALUE_OUT_OF_RANGE", "participationIds", `Name 1 to ${MAXIMUM_NAMED_PEOPLE} people.`);
  requireDistinct("participationIds", ids, "Name each person only once.");
}

/** Returns the named people or those with the status, and locks their accounts. */
async function lockInvitees(
  tx: Transaction,
  conferenceId: string,
  ids: readonly string[] | null,
  status: RecipientStatus | null,
): Promise<Invitee[]> {
  const select = (among: readonly string[] | null): Promise<Invitee[]> =>
    tx.query(
      `SELECT id, account_id AS "accountId", address, status FROM ${RECIPIENTS} r
       WHERE conference_id = $1 AND ($2::uuid[] IS NULL OR id = ANY($2)) AND ($3::text IS NULL OR status = $3) ORDER BY id`,
      [conferenceId, among, status],
    );
  const seen = await select(ids);
  if (ids && seen.length < ids.length) refuse(new NotFound());
  await lockAccounts(
    tx,
    seen.map(({ accountId }) => accountId),
  );
  // Somebody may have revoked codes before the lock.
  const invitees = await select(seen.map(({ id }) => id));
  const unreachable = invitees.filter((one) => one.address === null || one.status === RecipientStatus.LEFT);
  if (unreachable.length > 0) {
    const message = "Only people who have an e-mail address and have not left can be invited.";
    refuseInput(
      "CANNOT_BE_INVITED",
      "participationIds",
      message,
      unreachable.map(({ id }) => ({ id })),
    );
  }
  return invitees;
}
