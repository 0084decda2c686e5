import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import { Locale } from "../../../platform/graphql/locale.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRowsWithLists } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Amendment } from "../amendments/amendment.entity.js";
import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { OutdatedTranslation, Paragraph } from "../paragraphs/paragraph.types.js";

export enum BracketedParagraphKind {
  CURRENT = "CURRENT",
  ADDED = "ADDED",
  MOVED_HERE = "MOVED_HERE",
  TITLE = "TITLE",
}
registerEnumType(BracketedParagraphKind, {
  name: "BracketedParagraphKind",
  description: "Why a paragraph stands in a negotiating text.",
  valuesConfig: {
    CURRENT: { description: "The current version has it at this place." },
    ADDED: { description: "An open amendment would add it here." },
    MOVED_HERE: { description: "An open amendment would move it here. It is also listed at its present place." },
    TITLE: { description: "It is the title." },
  },
});

@ObjectType({ description: "A wording that open amendments propose instead of the present one." })
@guard(inherited)
@smallRowsWithLists
@shareable
export class BracketOption {
  @Field(() => String, {
    description:
      "The words; empty for a deletion. Inserted words include the space that separates them from their neighbour. A blank line starts a new paragraph.",
  })
  text!: string;
  @Field(() => [Amendment], {
    description:
      "The amendments with this wording, in the order of their numbers. An amendment to another one stands for the paragraph as that one would then word it, so it is also named where it keeps that one's words.",
  })
  amendments!: Amendment[];
}

@ObjectType({ description: "Words of a paragraph: plain text, or a bracket if they have options." })
@guard(inherited)
@smallRowsWithLists
@shareable
export class BracketPiece {
  @Field(() => String, { description: "The present words, with their spaces; empty where the options only insert." })
  text!: string;
  @Field(() => [BracketOption], {
    description: "What is proposed instead, the oldest first. Changes that overlap or touch are in one piece.",
  })
  options!: BracketOption[];
}

@ObjectType({ description: "A paragraph or the title, with what the open amendments would do to it." })
@guard(inherited)
@smallRowsWithLists
@shareable
export class BracketedParagraph {
  @Field(() => ID, { description: "Unique in this text. For CURRENT it is the `paragraphId`." })
  key!: string;
  @Field(() => BracketedParagraphKind, { description: "Why it stands here." })
  kind!: BracketedParagraphKind;
  @Field(() => Paragraph, {
    nullable: true,
    description: "The paragraph of the current version, in `locale`; null for ADDED and TITLE.",
  })
  paragraph!: Paragraph | null;
  @Field(() => ID, {
    description:
      "The `paragraphId` of the current paragraph with which the room takes it up: its own for CURRENT, and otherwise that of the CURRENT one before it, or else of the first.",
  })
  anchorId!: string;
  @Field(() => ParagraphLevel, { description: "Its place in the structure of the text; UNNUMBERED for the title." })
  level!: ParagraphLevel;
  @Field(() => Locale, {
    description: "The language of its words: the requested one if it is translated, and otherwise the original.",
  })
  locale!: Locale;
  @Field(() => [BracketPiece], {
    description:
      "Their texts together are the present wording, or for ADDED the proposed one. In ADDED and MOVED_HERE, the options come only from `proposedBy` and the amendments to those.",
  })
  pieces!: BracketPiece[];
  @Field(() => [BracketOption], {
    description:
      "Whole wordings, from amendments that replace more than half of its words. These amendments are not in `pieces`.",
  })
  alternatives!: BracketOption[];
  @Field(() => [Amendment], { description: "The amendments that add it or move it here; empty for CURRENT and TITLE." })
  proposedBy!: Amendment[];
  @Field(() => [Amendment], {
    description:
      "The amendments that delete it, alone or with the paragraph to which it belongs. For ADDED, the amendments to `proposedBy` that leave it out.",
  })
  deletedBy!: Amendment[];
  @Field(() => [Amendment], {
    description: "The amendments that move it away, alone or with the paragraph to which it belongs.",
  })
  movedBy!: Amendment[];
  @Field(() => [Amendment], {
    description: "The open amendments to its words that are not shown, because they have no translation into `locale`.",
  })
  untranslated!: Amendment[];
  @Field(() => BracketedParagraph, {
    nullable: true,
    description:
      "The same in the original language, where no amendment is missing. Null if `locale` is the original, or if no open amendment concerns it.",
  })
  original!: BracketedParagraph | null;
  @Field(() => OutdatedTranslation, {
    nullable: true,
    description:
      "Its outdated translation into the requested language, if it has one. After an editorial correction, this is still the wording of `pieces`: see `VersionLanguage.keptAfterCorrection`.",
  })
  outdated!: OutdatedTranslation | null;
}

@ObjectType({
  description:
    "A text with its open amendments in brackets. Choosing the options of one amendment gives the text after its adoption. A contradicted amendment is shown with its own words.",
})
@guard(inherited)
@shareable
export class NegotiatingText {
  @Field(() => BracketedParagraph, { description: "The title." })
  title!: BracketedParagraph;
  @Field(() => [BracketedParagraph], {
    description: "The paragraphs in reading order, with proposed additions and destinations of moves in their places.",
  })
  paragraphs!: BracketedParagraph[];
}
