import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { guard, inherited } from "../../../platform/graphql/policy.js";

export enum NameMentionKind {
  CONFERENCE = "CONFERENCE",
  RULES = "RULES",
  REGION = "REGION",
  DELEGATION = "DELEGATION",
  ROUND_TABLE = "ROUND_TABLE",
  AGENDA_ITEM = "AGENDA_ITEM",
  SITTING = "SITTING",
  PRESENTATION = "PRESENTATION",
  SPEAKER = "SPEAKER",
  SLIDES = "SLIDES",
  POLL = "POLL",
  BREAKOUT = "BREAKOUT",
  CONSULTATION = "CONSULTATION",
  MESSAGE = "MESSAGE",
  NOTE = "NOTE",
  FOLLOW_UP = "FOLLOW_UP",
  API_TOKEN = "API_TOKEN",
  TRANSLATION = "TRANSLATION",
  RECORD = "RECORD",
}
registerEnumType(NameMentionKind, {
  name: "NameMentionKind",
  description: "Where a name was typed.",
  valuesConfig: {
    CONFERENCE: { description: "A title, the theme, a city or the organisation of the conference." },
    RULES: { description: "The title or a source of the rules. Erasing the name makes a new version of them." },
    REGION: { description: "The names of a region." },
    DELEGATION: { description: "The names, the organisation or the bureau of a delegation." },
    ROUND_TABLE: { description: "The title of a round table." },
    AGENDA_ITEM: { description: "The title of an agenda item." },
    SITTING: { description: "The title or the room of a sitting." },
    PRESENTATION: { description: "The abstract of a presentation." },
    SPEAKER: { description: "The name or the office of a speaker. An erased name takes its office with it." },
    SLIDES: { description: "Slides of a presentation at which the person speaks. They are deleted unread." },
    POLL: { description: "A poll of a presentation, or a straw poll." },
    BREAKOUT: { description: "The question or a topic of a breakout, or a table of priorities." },
    CONSULTATION: { description: "The title, a question, a theme or a submitted answer of a consultation." },
    MESSAGE: { description: "An announcement, or the secretariat's words in an invitation." },
    NOTE: { description: "A note in a summary record, a reason of the chair, or an unpublished preamble." },
    FOLLOW_UP: { description: "An action or a report on its progress." },
    API_TOKEN: { description: "The name of an API token." },
    TRANSLATION: { description: "A translation of the desk or of a machine. It is deleted." },
    RECORD: { description: "The record of a decision or a ruling. The name cannot be erased there." },
  },
});

@ObjectType({ description: "Something into whose fields a name was typed." })
@guard(inherited)
export class NameMention {
  @Field(() => ID, { description: "The id for `keptMentionIds`." })
  mentionId!: string;

  @Field(() => NameMentionKind, { description: "What it is." })
  kind!: NameMentionKind;

  @Field(() => String, {
    description:
      "The name with the words around it, in the first field or translation that has it. For slides, the title of their agenda item.",
  })
  excerpt!: string;
}
