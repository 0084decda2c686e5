import { ID, Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { Participation } from "../conference/participation.entity.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import {
  AssignTranslatorInput,
  ChangeOriginalLanguageInput,
  RequestTranslationInput,
  SaveTranslationInput,
  SetReadingLanguageInput,
  TakeTranslationTaskInput,
} from "./desk.inputs.js";
import { CLAIM_SECONDS, type DeskService } from "./desk.service.js";

const SaveTranslation = mutationResult(
  "saveTranslation",
  "The translation was saved.",
  {
    text: [String, "The translation as it was stored, for example without a typed number."],
    isDraft: [
      Boolean,
      "True if only the desk shows it, because a program has translated a title, a paragraph or an amendment.",
    ],
  },
  [InvalidInput, InvalidState],
);
const TakeTranslationTask = mutationResult(
  "takeTranslationTask",
  "Colleagues see it.",
  { roundTableId: [ID, "The round table."] },
  [InvalidState],
);
const ChangeOriginalLanguage = mutationResult(
  "changeOriginalLanguage",
  "The words have this language now.",
  { subjectId: [ID, "The object."] },
  [InvalidInput, InvalidState],
);
const RequestTranslation = mutationResult(
  "requestTranslation",
  "The desk has the request.",
  { subjectId: [ID, "The object."] },
  [InvalidInput, InvalidState],
);
const SetReadingLanguage = mutationResult("setReadingLanguage", "The language was noted.", {
  roundTableId: [ID, "The round table."],
});
const AssignTranslator = mutationResult(
  "assignTranslator",
  "The assignment has begun or ended.",
  { participation: [Participation, "The person."] },
  [InvalidState],
);

@Resolver()
export class DeskMutations {
  constructor(private readonly desk: DeskService) {}

  @mutation(
    SaveTranslation,
    "Saves or corrects the translation of a `TranslationTask`, as a translator or a member of the round table's staff. Readers get it at once; that of a text counts as a draft until the secretariat has checked it. What an API token sends is shown as the work of a machine, and for a title, a paragraph or an amendment only at the desk. For a PROPOSAL, a person's words become an amendment of its delegation, and those of a token stay a draft.",
  )
  async saveTranslation(@input(SaveTranslationInput) input: SaveTranslationInput, @currentViewer viewer: Viewer) {
    return SaveTranslation.success(await this.desk.save(viewer, input));
  }

  @mutation(
    TakeTranslationTask,
    `Tells colleagues at the desk which task the viewer works on, for ${CLAIM_SECONDS} seconds or until the next call. It keeps nobody from saving that task.`,
  )
  async takeTranslationTask(
    @input(TakeTranslationTaskInput) input: TakeTranslationTaskInput,
    @currentViewer viewer: Viewer,
  ) {
    await this.desk.take(viewer, input);
    return TakeTranslationTask.success({ roundTableId: input.roundTableId });
  }

  @mutation(
    ChangeOriginalLanguage,
    "Corrects the language in which some words were written, as a translator or a member of the round table's staff. Their tasks and machine translations follow. The object causes the event of an edit, but does not count as edited.",
  )
  async changeOriginalLanguage(
    @input(ChangeOriginalLanguageInput) input: ChangeOriginalLanguageInput,
    @currentViewer viewer: Viewer,
  ) {
    await this.desk.changeLanguage(viewer, input);
    return ChangeOriginalLanguage.success({ subjectId: input.subjectId });
  }

  @mutation(
    RequestTranslation,
    "Asks the desk to translate something soon. Everybody who can read it may ask, and the desk learns only how many have.",
  )
  async requestTranslation(
    @input(RequestTranslationInput) input: RequestTranslationInput,
    @currentViewer viewer: Viewer,
  ) {
    await this.desk.request(viewer, input);
    return RequestTranslation.success({ subjectId: input.subjectId });
  }

  @mutation(
    SetReadingLanguage,
    "Notes the language in which the viewer follows a round table, so that the chair and the desk know how many delegations read it. It changes no result of a query and causes no event. It does nothing for people without a seat.",
  )
  async setReadingLanguage(
    @input(SetReadingLanguageInput) input: SetReadingLanguageInput,
    @currentViewer viewer: Viewer,
  ) {
    await this.desk.setReadingLanguage(viewer, input);
    return SetReadingLanguage.success({ roundTableId: input.roundTableId });
  }

  @mutation(
    AssignTranslator,
    "Lets a person work at the translation desk of a round table, or ends that. It admits the person to nothing else. Only the secretariat may do this.",
  )
  async assignTranslator(@input(AssignTranslatorInput) input: AssignTranslatorInput, @currentViewer viewer: Viewer) {
    return AssignTranslator.success({ participation: await this.desk.assign(viewer, input) });
  }
}
