import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { AgendaItemNotUnderDiscussion, RoundTableNotOpen } from "../round-table/round-table.errors.js";
import type { ParagraphsService } from "./paragraphs.service.js";

@InputType({ description: "Input for putting a paragraph on all screens." })
export class FocusParagraphInput {
  @Field(() => ID, { description: "A proposed text without a decision, under the item that is being discussed." })
  recommendationId!: string;

  @Field(() => ID, { nullable: true, description: "Its `Paragraph.paragraphId`. Omit it to show the whole text." })
  paragraphId?: string | null;
}

const FocusParagraph = mutationResult(
  "focusParagraph",
  "`RoundTable.focus` names the paragraph.",
  { roundTable: [RoundTable, "The round table."] },
  [AgendaItemNotUnderDiscussion, InvalidInput, InvalidState, RoundTableNotOpen],
);

@InputType({ description: "Input for taking a text off the screens." })
class EndFocusInput {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;
}

const EndFocus = mutationResult(
  "endFocus",
  "`RoundTable.focus` is null.",
  { roundTable: [RoundTable, "The round table."] },
  [],
);

@InputType({ description: "Input for marking a paragraph as agreed, or reopening it." })
export class MarkParagraphInput {
  @Field(() => ID, { description: "The text." })
  recommendationId!: string;

  @Field(() => Int, { description: "The number of the version that the chair sees. It must be the current one." })
  expectedVersion!: number;

  @Field(() => ID, { description: "Its `Paragraph.paragraphId`." })
  paragraphId!: string;

  @Field(() => Boolean, { description: "True if the room has agreed on the paragraph; false to reopen it." })
  isAgreed!: boolean;
}

const MarkParagraph = mutationResult(
  "markParagraph",
  "`Recommendation.agreedParagraphIds` says so.",
  { recommendation: [Recommendation, "The text."] },
  [InvalidInput, InvalidState, RoundTableNotOpen, StaleVersion],
);

const FOR_CHAIR = "Repeating it changes nothing. Only the facilitator, a vice-chair or the secretariat may do this.";

@Resolver()
export class ParagraphsMutations {
  constructor(private readonly paragraphs: ParagraphsService) {}

  @mutation(FocusParagraph, `Puts a text with one of its paragraphs on all screens of the round table. ${FOR_CHAIR}`)
  async focusParagraph(@input(FocusParagraphInput) input: FocusParagraphInput, @currentViewer viewer: Viewer) {
    return FocusParagraph.success({ roundTable: await this.paragraphs.focus(viewer, input) });
  }

  @mutation(EndFocus, `Takes the text off the screens. Positions and agreed paragraphs stay. ${FOR_CHAIR}`)
  async endFocus(@input(EndFocusInput) input: EndFocusInput, @currentViewer viewer: Viewer) {
    return EndFocus.success({ roundTable: await this.paragraphs.endFocus(viewer, input.roundTableId) });
  }

  @mutation(
    MarkParagraph,
    `Marks a paragraph without open amendments as agreed, or reopens it. This adopts nothing: the whole text still needs a ballot. ${FOR_CHAIR}`,
  )
  async markParagraph(@input(MarkParagraphInput) input: MarkParagraphInput, @currentViewer viewer: Viewer) {
    return MarkParagraph.success({ recommendation: await this.paragraphs.mark(viewer, input) });
  }
}
