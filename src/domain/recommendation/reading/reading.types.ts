import { Field, InputType, Int, ObjectType, registerEnumType } from "type-graphql";
import { InvalidInput } from "../../../platform/graphql/domain-errors.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { smallRows } from "../../../platform/graphql/row-budget.js";
import { ParagraphKind, ParagraphLevel } from "../paragraphs/paragraph.enums.js";

export enum ReadingNoteKind {
  RENUMBERED = "RENUMBERED",
  HYPHEN_REMOVED = "HYPHEN_REMOVED",
  PAGE_MARK = "PAGE_MARK",
  ANNEX_WITHOUT_TITLE = "ANNEX_WITHOUT_TITLE",
  OMITTED = "OMITTED",
  HEADING_WITHOUT_TITLE = "HEADING_WITHOUT_TITLE",
  HYPHEN_KEPT = "HYPHEN_KEPT",
  JOINED_TO_ITEM = "JOINED_TO_ITEM",
  NUMBER_UNSURE = "NUMBER_UNSURE",
  NUMBER_ADDED = "NUMBER_ADDED",
  TEXT_BEGINS = "TEXT_BEGINS",
  REFERENCE_CHANGED = "REFERENCE_CHANGED",
  REFERENCE_UNSURE = "REFERENCE_UNSURE",
}
registerEnumType(ReadingNoteKind, {
  name: "ReadingNoteKind",
  description: "What the author of a text should check.",
  valuesConfig: {
    RENUMBERED: { description: "The paragraph gets another number than the typed one." },
    HYPHEN_REMOVED: { description: "A word was divided at the end of a line, and was joined without its hyphen." },
    PAGE_MARK: {
      description:
        "The paragraph looks like a page number, a running head or a footnote. A correction can leave it out.",
    },
    ANNEX_WITHOUT_TITLE: { description: "The annex has no title, so its typed name is its text." },
    OMITTED: { description: "A correction leaves the paragraph out." },
    HEADING_WITHOUT_TITLE: { description: "The heading has no title, so its typed number is its text." },
    HYPHEN_KEPT: {
      description: "A word was divided at the end of a line, and may be a compound, so it keeps its hyphen.",
    },
    JOINED_TO_ITEM: {
      description:
        "A line between the items of a list, or an item below the third level, became a line of this paragraph.",
    },
    NUMBER_UNSURE: { description: "The typed number may belong to other words or to another level." },
    NUMBER_ADDED: { description: "The heading was typed without a number, and gets one." },
    TEXT_BEGINS: { description: "A text seems to begin here, after a foreword or after another text." },
    REFERENCE_CHANGED: { description: "A reference now has the label that its paragraph gets." },
    REFERENCE_UNSURE: {
      description: "A reference stays as it was typed, but may mean a paragraph of this text that gets another label.",
    },
  },
});

@InputType({
  description: "What the author says about one paragraph of a `text`, where the server reads it otherwise.",
})
export class ReadingCorrectionInput {
  @Field(() => Int, { description: "`ReadParagraph.line`. The correction has no effect if no paragraph begins there." })
  line!: number;

  @Field(() => ParagraphKind, {
    nullable: true,
    description: "PREAMBULAR also applies to all paragraphs before this one, and OPERATIVE to all after it.",
  })
  kind?: ParagraphKind | null;

  @Field(() => ParagraphLevel, {
    nullable: true,
    description: "The level. A sub-paragraph that belongs to nothing is raised.",
  })
  level?: ParagraphLevel | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "Whether to leave the paragraph out, such as a page number. To choose the first and the last paragraph, leave out all before and after them.",
  })
  isOmitted?: boolean | null;
}

@ObjectType({ description: "A paragraph that the server has found in a typed or pasted text." })
@guard(inherited)
@smallRows
export class ReadParagraph {
  @Field(() => Int, { description: "The line of the text on which it begins, starting at 1." })
  line!: number;
  @Field(() => ParagraphKind, { description: "The kind of paragraph." })
  kind!: ParagraphKind;
  @Field(() => ParagraphLevel, { description: "The level." })
  level!: ParagraphLevel;
  @Field(() => String, { nullable: true, description: "What is printed before it, such as (a); null if nothing is." })
  label!: string | null;
  @Field(() => String, { description: "The text as it would be stored." })
  text!: string;
}

@ObjectType({ description: "Something that the author should check in the reading of a text." })
@guard(inherited)
@smallRows
export class ReadingNote {
  @Field(() => ReadingNoteKind, { description: "What it is about." })
  kind!: `${ReadingNoteKind}`;
  @Field(() => Int, { description: "The line on which its paragraph begins." })
  line!: number;
  @Field(() => String, { description: "The number, word or line concerned, as it was typed." })
  typed!: string;
  @Field(() => String, {
    nullable: true,
    description: "The number that the paragraph gets, for RENUMBERED; the new reference, for REFERENCE_CHANGED.",
  })
  label?: string | null;
  @Field(() => String, { description: "The note as an English text for people." })
  message!: string;
}

@ObjectType({ description: "How the server reads a typed or pasted text." })
@guard(inherited)
export class TextReading {
  @Field(() => [ReadParagraph], {
    description: "The paragraphs, in order; at most 1,000. Empty if there is a `problem`.",
  })
  paragraphs!: readonly ReadParagraph[];
  @Field(() => [ReadingNote], { description: "What the author should check." })
  notes!: readonly ReadingNote[];
  @Field(() => InvalidInput, {
    nullable: true,
    description: "Why a mutation would refuse this text; null if it would not.",
  })
  problem!: InvalidInput | null;
}
