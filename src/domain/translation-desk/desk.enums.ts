import { registerEnumType } from "type-graphql";

export enum TranslationTaskState {
  MISSING = "MISSING",
  OUTDATED = "OUTDATED",
  BY_MACHINE = "BY_MACHINE",
  DONE = "DONE",
}
registerEnumType(TranslationTaskState, {
  name: "TranslationTaskState",
  description: "What readers of the language have now.",
  valuesConfig: {
    MISSING: { description: "Only the original." },
    OUTDATED: { description: "The translation of an earlier wording." },
    BY_MACHINE: { description: "A current translation by a machine, which nobody has checked." },
    DONE: { description: "A current translation by a person." },
  },
});

export enum TranslationUrgency {
  ON_SCREEN = "ON_SCREEN",
  ASKED_FOR = "ASKED_FOR",
  OTHER = "OTHER",
}
registerEnumType(TranslationUrgency, {
  name: "TranslationUrgency",
  description: "Why a task has its place in the queue, the most urgent first.",
  valuesConfig: {
    ON_SCREEN: { description: "The chair shows it, or the room is asked about it." },
    ASKED_FOR: { description: "A reader has asked for it with `requestTranslation`." },
    OTHER: { description: "The rest: the item under discussion first, and then the oldest." },
  },
});

export enum TranslationTaskFilter {
  OPEN = "OPEN",
  FOR_MACHINE = "FOR_MACHINE",
  DONE = "DONE",
}
registerEnumType(TranslationTaskFilter, {
  name: "TranslationTaskFilter",
  description: "Which tasks of a queue to list.",
  valuesConfig: {
    OPEN: { description: "Those without a current translation by a person, the most urgent first." },
    FOR_MACHINE: { description: "Of these, the ones without a `machineText`: the work of a program." },
    DONE: { description: "Those that were translated at the desk and can be corrected there, the latest first." },
  },
});
