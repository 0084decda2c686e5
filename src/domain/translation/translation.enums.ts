import { registerEnumType } from "type-graphql";

export enum PassageKind {
  IDEA = "IDEA",
  TOPIC = "TOPIC",
  BREAKOUT_QUESTION = "BREAKOUT_QUESTION",
  COMMENT = "COMMENT",
  AUDIENCE_QUESTION = "AUDIENCE_QUESTION",
  POLL = "POLL",
  STRAW_POLL = "STRAW_POLL",
  TITLE = "TITLE",
  PARAGRAPH = "PARAGRAPH",
  AMENDMENT = "AMENDMENT",
  PROPOSAL = "PROPOSAL",
  AGENDA_ITEM = "AGENDA_ITEM",
}
registerEnumType(PassageKind, {
  name: "PassageKind",
  description: "What is translated. It says what `subjectId` and `part` mean; `part` is empty unless it is named here.",
  valuesConfig: {
    IDEA: { description: "The body of an `Idea`." },
    TOPIC: { description: "The title of an `IdeaTopic`." },
    BREAKOUT_QUESTION: { description: "The question of a `Breakout`." },
    COMMENT: { description: "The body of a `Comment`." },
    AUDIENCE_QUESTION: { description: "The text of an `AudienceQuestion`." },
    POLL: { description: "The question of a `Poll`, or the option whose number is `part`." },
    STRAW_POLL: { description: "The chair's own question in a `StrawPoll`, or the option whose number is `part`." },
    AGENDA_ITEM: { description: "The title of an `AgendaItem`." },
    TITLE: { description: "The title of a `Recommendation`." },
    PARAGRAPH: { description: "The paragraph of a `Recommendation` whose `paragraphId` is `part`." },
    AMENDMENT: { description: "The text of an `Amendment`." },
    PROPOSAL: {
      description:
        "A change that a delegation has proposed in its own language. Its wording in the language of the text makes it an amendment.",
    },
  },
});
