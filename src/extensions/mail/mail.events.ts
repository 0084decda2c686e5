import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";
import type { AccountPayload } from "../../domain/conference/conference.events.js";

// These events are published in the topic of the conference. They name the account, and never the address.

/** From now on, whoever reads the mails to the person's address can sign in. */
@eventKind("INVITATION_QUEUED")
export class InvitationQueuedEvent extends DeclaredEvent<AccountPayload> {}

@eventKind("REMINDERS_QUEUED")
export class RemindersQueuedEvent extends DeclaredEvent<{ people: number }> {}
