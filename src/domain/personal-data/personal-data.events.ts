import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";

// These events are published in the topic of the conference. Only the audit trail reads it.

export type RecordPayload = { recordId: string; subjectId: string };

@eventKind("PERSON_ANONYMISED", { isSigned: true })
export class PersonAnonymisedEvent extends DeclaredEvent<RecordPayload> {}

@eventKind("TEXT_ERASED", { isSigned: true })
export class TextErasedEvent extends DeclaredEvent<RecordPayload> {}
