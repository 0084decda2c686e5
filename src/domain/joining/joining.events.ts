import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";
import type { AccountPayload } from "../conference/conference.events.js";
import { actorForStaff } from "../round-table/actor.policy.js";
import { roundTableEvent } from "../round-table/round-table-event.js";
import { StructureEvent } from "../structure/structure.events.js";

// Requests have no events: anybody with the code could fill the audit trail with them.

@roundTableEvent("JOINING_OPENED", actorForStaff, "People can ask to join, or the joining code is new.")
export class JoiningOpenedEvent extends StructureEvent<{ allowsNewCountries: boolean }> {}

@roundTableEvent("JOINING_CLOSED", actorForStaff, "People can no longer ask to join.")
export class JoiningClosedEvent extends StructureEvent {}

// Only the audit trail reads the following ones.

/** The device that has asked can now sign in as this person. */
@eventKind("JOIN_REQUEST_ADMITTED")
export class JoinRequestAdmittedEvent extends DeclaredEvent<AccountPayload & { delegationId: string }> {}

@eventKind("TRANSLATOR_ADMITTED")
export class TranslatorAdmittedEvent extends DeclaredEvent<AccountPayload> {}

/** The device that has asked can now sign in as this person, who was there before. No other can. */
@eventKind("NEW_DEVICE_ADMITTED")
export class NewDeviceAdmittedEvent extends DeclaredEvent<AccountPayload> {}

@eventKind("JOIN_ADMISSION_UNDONE")
export class JoinAdmissionUndoneEvent extends DeclaredEvent<AccountPayload> {}
