import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";
import type { PublishedFigures } from "./consultation.entity.js";

// These events are published in the topic of the conference, for the audit trail. They are about the work of the
// secretariat. Answers publish no events, because an event has a time and an actor.

export type ConsultationPayload = { consultationId: string };

@eventKind("CONSULTATION_PREPARED")
export class ConsultationPreparedEvent extends DeclaredEvent<ConsultationPayload> {}

@eventKind("CONSULTATION_OPENED")
export class ConsultationOpenedEvent extends DeclaredEvent<ConsultationPayload> {}

@eventKind("CONSULTATION_EXTENDED")
export class ConsultationExtendedEvent extends DeclaredEvent<ConsultationPayload> {}

@eventKind("CONSULTATION_CLOSED")
export class ConsultationClosedEvent extends DeclaredEvent<ConsultationPayload> {}

@eventKind("THEMES_FILED")
export class ThemesFiledEvent extends DeclaredEvent<ConsultationPayload> {}

@eventKind("THEMES_PUBLISHED")
export class ThemesPublishedEvent extends DeclaredEvent<ConsultationPayload & { figures?: PublishedFigures }> {}
