import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";

// These events are published in the topic of the conference. No client receives them.

type Assignment = { roundTableId: string; participationId: string };

@eventKind("TRANSLATOR_ASSIGNED")
export class TranslatorAssignedEvent extends DeclaredEvent<Assignment> {}

@eventKind("TRANSLATOR_DISMISSED")
export class TranslatorDismissedEvent extends DeclaredEvent<Assignment> {}

/** `destination`: where the secretariat has agreed to send words; null if it has turned machine translation off. */
@eventKind("MACHINE_TRANSLATION_SWITCHED", { freeText: ["destination"] })
export class MachineTranslationSwitchedEvent extends DeclaredEvent<{ destination: string | null }> {}
