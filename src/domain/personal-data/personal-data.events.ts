import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";

// These events are published in the topic of the conference. No client receives them.

export type RecordPayload = { recordId: string; subjectId: string };

@eventKind("PERSON_ANONYMISED", { isSigned: true })
export class PersonAnonymisedEvent extends DeclaredEvent<RecordPayload> {}

@eventKind("TEXT_ERASED", { isSigned: true })
export class TextErasedEvent extends DeclaredEvent<RecordPayload> {}
