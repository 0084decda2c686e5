import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput, InvalidState, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { lightList } from "../../../platform/graphql/row-budget.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { QUOTAS } from "../../quotas.rules.js";
import { Recommendation } from "../../recommendation/recommendation.entity.js";
import { EditorialCorrection } from "./editorial-correction.entity.js";
import { CorrectTextInput, UndoTextCorrectionInput } from "./editorial-correction.inputs.js";
import { editorialCorrectionsOf } from "./editorial-correction.loaders.js";
import type { EditorialCorrectionService } from "./editorial-correction.service.js";

const CorrectText = mutationResult(
  "correctText",
  "The recommendation has a new version with the correction.",
  { recommendation: [Recommendation, "The recommendation."], correction: [EditorialCorrection, "The correction."] },
  [InvalidInput, InvalidState, StaleVersion],
);

const UndoTextCorrection = mutationResult(
  "undoTextCorrection",
  "The recommendation has a new version with the earlier words and level.",
  { recommendation: [Recommendation, "The recommendation."], correction: [EditorialCorrection, "The correction."] },
  [InvalidInput, InvalidState],
);

@Resolver(() => Recommendation)
export class EditorialCorrectionResolver {
  constructor(private readonly corrections: EditorialCorrectionService) {}

  @shareable
  @FieldResolver(() => [EditorialCorrection], {
    description: `What \`correctText\` has changed, oldest first and with what was undone; at most ${QUOTAS.editorialCorrections}.`,
  })
  @lightList
  editorialCorrections(@Root() { id }: Recommendation, @Ctx() context: Context): Promise<EditorialCorrection[]> {
    return context.load(editorialCorrectionsOf, id);
  }

  @mutation(
    CorrectText,
    `Corrects the title, or the words or level of a paragraph, without a ballot. It can change ${QUOTAS.correctedCharacters} characters. Open amendments follow. Translations stay, but must be checked again if a word has changed. Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this, and not during a ballot on the text.`,
  )
  async correctText(@input(CorrectTextInput) input: CorrectTextInput, @currentViewer viewer: Viewer) {
    return CorrectText.success(await this.corrections.correct(viewer, input));
  }

  @mutation(
    UndoTextCorrection,
    "Undoes an editorial correction, until the text changes again. Whoever may make one may do this.",
  )
  async undoTextCorrection(
    @input(UndoTextCorrectionInput) input: UndoTextCorrectionInput,
    @currentViewer viewer: Viewer,
  ) {
    return UndoTextCorrection.success(await this.corrections.undo(viewer, input));
  }
}
