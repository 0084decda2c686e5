import { registerEnumType } from "type-graphql";

export enum ParagraphKind {
  PREAMBULAR = "PREAMBULAR",
  OPERATIVE = "OPERATIVE",
}
registerEnumType(ParagraphKind, {
  name: "ParagraphKind",
  description: "The kind of a paragraph.",
  valuesConfig: {
    PREAMBULAR: {
      description: "Gives reasons. Preambular paragraphs come before the operative ones and have no numbers.",
    },
    OPERATIVE: { description: "Says what is recommended. Operative paragraphs are numbered from 1." },
  },
});

export enum ParagraphLevel {
  PARAGRAPH = "PARAGRAPH",
  SUBPARAGRAPH = "SUBPARAGRAPH",
  SUB_SUBPARAGRAPH = "SUB_SUBPARAGRAPH",
  UNNUMBERED = "UNNUMBERED",
  HEADING = "HEADING",
  ANNEX = "ANNEX",
}
registerEnumType(ParagraphLevel, {
  name: "ParagraphLevel",
  description: "The place of a paragraph in the structure of its text.",
  valuesConfig: {
    PARAGRAPH: { description: "An ordinary paragraph. It has a number if it is operative." },
    SUBPARAGRAPH: { description: "(a), (b) …: part of the paragraph before it." },
    SUB_SUBPARAGRAPH: { description: "(i), (ii) …: part of the sub-paragraph before it." },
    UNNUMBERED: { description: "A paragraph without a number, such as the prose of an annex." },
    HEADING: { description: "The heading of a section. The numbers of paragraphs go on across sections." },
    ANNEX: {
      description:
        "The title of an annex. Its kind is OPERATIVE. The paragraphs after it belong to the annex, and their numbers start at 1.",
    },
  },
});

export enum ParagraphChangeKind {
  ADDED = "ADDED",
  REMOVED = "REMOVED",
  CHANGED = "CHANGED",
  MOVED = "MOVED",
  UNCHANGED = "UNCHANGED",
}
registerEnumType(ParagraphChangeKind, {
  name: "ParagraphChangeKind",
  description: "How a paragraph differs between two versions.",
  valuesConfig: {
    ADDED: { description: "The earlier version does not have it." },
    REMOVED: { description: "The later version does not have it." },
    CHANGED: { description: "Its text or level is different. It may also have moved." },
    MOVED: { description: "It has the same text but another place." },
    UNCHANGED: { description: "It has the same text and the same place." },
  },
});

export enum PieceOperation {
  EQUAL = "EQUAL",
  INSERT = "INSERT",
  DELETE = "DELETE",
}
registerEnumType(PieceOperation, {
  name: "PieceOperation",
  description: "How a piece of text differs between two versions.",
  valuesConfig: {
    EQUAL: { description: "Both versions have it." },
    INSERT: { description: "Only the later version has it." },
    DELETE: { description: "Only the earlier version has it." },
  },
});
