import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "./recommendation.entity.js";
import { FileTranslationInput } from "./translation.inputs.js";
import type { TranslationService } from "./translation.service.js";

const FileTranslation = mutationResult(
  "fileTranslation",
  "The translation was filed.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidInput, InvalidState, StaleVersion],
);

/** The mutation that files translations of recommendations. */
@Resolver()
export class TranslationMutations {
  constructor(private readonly translations: TranslationService) {}

  @mutation(
    FileTranslation,
    "Files a translation of the current version into a working language. Only the secretariat may do this.",
  )
  async fileTranslation(@input(FileTranslationInput) input: FileTranslationInput, @currentViewer viewer: Viewer) {
    return FileTranslation.success({ recommendation: await this.translations.file(viewer, input) });
  }
}
