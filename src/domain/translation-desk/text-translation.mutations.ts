import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { FileTranslationInput } from "../recommendation/translations/translation.inputs.js";
import type { TextTranslationService } from "./text-translation.service.js";

const FileTranslation = mutationResult(
  "fileTranslation",
  "The translation was filed.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidInput, InvalidState, StaleVersion],
);

/** The mutation that files translations of recommendations. */
@Resolver()
export class TextTranslationMutations {
  constructor(private readonly translations: TextTranslationService) {}

  @mutation(
    FileTranslation,
    "Files a translation of the current version into a working language. Only the secretariat may do this. For an adopted text, it stands beside the version (`correctedParagraphs`), and is possible after the close too: until the conclusions are published, for a language that was not checked at the vote; at any time, to confirm unchanged words that a corrigendum has outdated.",
  )
  async fileTranslation(@input(FileTranslationInput) input: FileTranslationInput, @currentViewer viewer: Viewer) {
    return FileTranslation.success({ recommendation: await this.translations.file(viewer, input) });
  }
}
