import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../domain/identity/viewer.policy.js";
import { Consultation } from "./consultation.entity.js";
import { FileThemesInput } from "./theme.inputs.js";
import type { ThemeService } from "./theme.service.js";

const FileThemes = mutationResult(
  "fileThemes",
  "The themes are filed. Facilitators see those of their region.",
  { consultation: [Consultation, "The consultation with its themes."] },
  [InvalidInput, InvalidState, StaleVersion],
);

@Resolver()
export class ThemeMutations {
  constructor(private readonly themes: ThemeService) {}

  @mutation(
    FileThemes,
    "Files all themes of a closed consultation in one step, with the bureaus that mentioned them. Only the secretariat may do this.",
  )
  async fileThemes(@input(FileThemesInput) input: FileThemesInput, @currentViewer viewer: Viewer) {
    return FileThemes.success({ consultation: await this.themes.file(viewer, input) });
  }
}
