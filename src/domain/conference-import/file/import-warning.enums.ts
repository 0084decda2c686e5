import { registerEnumType } from "type-graphql";

export enum ImportWarningKind {
  NO_SECRETARIAT = "NO_SECRETARIAT",
  NO_MEMBERS = "NO_MEMBERS",
  NO_ROUND_TABLES = "NO_ROUND_TABLES",
  NO_FACILITATOR = "NO_FACILITATOR",
  NO_AGENDA = "NO_AGENDA",
  NO_DELEGATES = "NO_DELEGATES",
  TEXT_UNCLEAR = "TEXT_UNCLEAR",
  TRANSLATION_UNCHECKED = "TRANSLATION_UNCHECKED",
  SERIES_RENAMED = "SERIES_RENAMED",
  CREDENTIALS_PENDING = "CREDENTIALS_PENDING",
}
registerEnumType(ImportWarningKind, {
  name: "ImportWarningKind",
  description: "What a warning about a conference file concerns.",
  valuesConfig: {
    NO_SECRETARIAT: { description: "Nobody belongs to the secretariat. This cannot be changed after the import." },
    NO_MEMBERS: { description: "There is no member delegation. `addDelegations` adds them later." },
    NO_ROUND_TABLES: { description: "There is no round table. `createRoundTable` adds one later." },
    NO_FACILITATOR: { description: "A round table has no facilitator." },
    NO_AGENDA: { description: "A round table has no agenda item." },
    NO_DELEGATES: { description: "Some delegations have no delegates." },
    TEXT_UNCLEAR: { description: "The paragraphs of a text need a check." },
    TRANSLATION_UNCHECKED: {
      description:
        "A translation has another number of paragraphs than its original. The subjects are the title and the language.",
    },
    SERIES_RENAMED: { description: "The import gives the series another title." },
    CREDENTIALS_PENDING: { description: "Some members cannot vote until acceptCredentials accepts their credentials." },
  },
});
