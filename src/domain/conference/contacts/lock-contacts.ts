import type { Transaction } from "../../../event-log/transactions.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { holdStructure } from "../lock-conference.js";
import { Participation } from "../participation.entity.js";
import { refuseViewer } from "../../refusals.js";

/**
 * Until the transaction ends, nobody else changes addresses of this conference or queues invitations and reminders. Refuses
 * unless the transaction runs for a person of its secretariat or for the server itself: who sets an address can sign in as its
 * owner. Call it before `lockAccounts`, because a new code refers to the viewer's account.
 */
export async function lockContacts(tx: Transaction, conferenceId: string): Promise<void> {
  if (tx.actorId !== null) {
    const actor = await tx.findOneBy(Participation, { accountId: tx.actorId, conferenceId });
    if (!actor) return refuse(new NotFound());
    if (!actor.isSecretariat || actor.apiTokenId)
      refuseViewer("SECRETARIAT_ONLY", "Only the people of the secretariat can set e-mail addresses and send mails.");
  }
  await holdContacts(tx, conferenceId);
}

/** The lock of `lockContacts()` without its check, for a caller that only removes addresses. */
export async function holdContacts(tx: Transaction, conferenceId: string): Promise<void> {
  await holdStructure(tx, conferenceId);
  await tx.query("SELECT pg_advisory_xact_lock(hashtextextended('contacts ' || $1, 0))", [conferenceId]);
}
