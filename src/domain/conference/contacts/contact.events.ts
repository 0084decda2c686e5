import { DeclaredEvent, eventKind } from "../../../event-log/declared-event.js";
import type { AccountPayload } from "../conference.events.js";

// These events are published in the topic of the conference. They name the account, and never the address.

/** The person has got an address, or another one. */
@eventKind("MAIL_ADDRESS_SET")
export class MailAddressSetEvent extends DeclaredEvent<AccountPayload> {}

@eventKind("MAIL_ADDRESS_REMOVED")
export class MailAddressRemovedEvent extends DeclaredEvent<AccountPayload> {}
