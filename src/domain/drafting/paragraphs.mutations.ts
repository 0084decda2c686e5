import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { AgendaItemNotUnderDiscussion, RoundTableNotOpen } from "../round-table/round-table.errors.js";
import { EndFocusInput, FocusParagraphInput, MarkParagraphInput } from "./paragraphs.inputs.js";
import type { ParagraphsService } from "./paragraphs.service.js";

const FocusParagraph = mutationResult(
  "focusParagraph",
  "`RoundTable.focus` names the paragraph.",
  { roundTable: [RoundTable, "The round table."] },
  [AgendaItemNotUnderDiscussion, InvalidInput, InvalidState, RoundTableNotOpen],
);

const EndFocus = mutationResult(
  "endFocus",
  "`RoundTable.focus` is null.",
  { roundTable: [RoundTable, "The round table."] },
  [],
);

const MarkParagraph = mutationResult(
  "markParagraph",
  "`Recommendation.agreedParagraphIds` says so.",
  { recommendation: [Recommendation, "The text."] },
  [InvalidInput, InvalidState, RoundTableNotOpen, StaleVersion],
);

const FOR_CHAIR = "Only the facilitator, a vice-chair or the secretariat may do this.";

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
