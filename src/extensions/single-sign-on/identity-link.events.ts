import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";
import type { AccountPayload } from "../../domain/conference/conference.events.js";

// These events are published in the topic of the conference. They name the account, but neither the subject nor the
// email address.

@eventKind("IDENTITY_LINKED")
export class IdentityLinkedEvent extends DeclaredEvent<AccountPayload> {}

@eventKind("IDENTITY_UNLINKED")
export class IdentityUnlinkedEvent extends DeclaredEvent<AccountPayload> {}
