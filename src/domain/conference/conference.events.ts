import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";

// These events are published in the topic of the conference. No client receives them.

/** The person whom an event about access codes or identities concerns. */
export type AccountPayload = { accountId: string };

@eventKind("CONFERENCE_LOADED")
export class ConferenceLoadedEvent extends DeclaredEvent<{ people: number; roundTables: number; isDemo: boolean }> {}

/** The administrator who imported the conference asked to sign in as this member of its secretariat. */
@eventKind("CONTINUED_AS_SECRETARIAT")
export class ContinuedAsSecretariatEvent extends DeclaredEvent<AccountPayload> {}

@eventKind("CONFERENCE_OPENED")
export class ConferenceOpenedEvent extends DeclaredEvent {}

@eventKind("CONFERENCE_CLOSED", { isSigned: true })
export class ConferenceClosedEvent extends DeclaredEvent {}

@eventKind("ACCESS_CODE_ISSUED")
export class AccessCodeIssuedEvent extends DeclaredEvent<AccountPayload> {}

/** A command on the server issued a code, without the secretariat. */
@eventKind("EMERGENCY_CODE_ISSUED")
export class EmergencyCodeIssuedEvent extends DeclaredEvent<AccountPayload> {}

@eventKind("ACCESS_CODES_REISSUED")
export class AccessCodesReissuedEvent extends DeclaredEvent<AccountPayload> {}

@eventKind("ACCESS_CODES_REVOKED")
export class AccessCodesRevokedEvent extends DeclaredEvent<AccountPayload> {}

@eventKind("EVENTS_KEPT")
export class EventsKeptEvent extends DeclaredEvent<{ days: number }> {}

/** Has the structure of a conference of an earlier release, as it was before its first change. */
@eventKind("STRUCTURE_RECORDED", { isSigned: true })
export class StructureRecordedEvent extends DeclaredEvent {}
