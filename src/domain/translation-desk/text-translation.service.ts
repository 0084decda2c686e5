import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { fileLateTranslation } from "../corrigenda/file-late-translation.js";
import { readShownText } from "../corrigenda/shown-text.loaders.js";
import type { Place } from "../corrigenda/shown-text.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { isAdopted } from "../recommendation/recommendation.rules.js";
import { MAX_TITLE_LENGTH } from "../recommendation/text-input.js";
import { requireSeen } from "../require-seen.js";
import { requireSeenTranslation } from "./require-seen-translation.js";
import { requireTranslatable, translateVersion, type TranslationRequest } from "./translate-version.js";
import {
  completeParagraphs,
  readSubmittedText,
  requireTypedText,
} from "../recommendation/translations/translation-input.js";
import type { FileTranslationInput } from "../recommendation/translations/translation.inputs.js";
import { refuseInput, refuseViewer } from "../refusals.js";
import { lockRow, requireNotOver } from "../round-table/access.js";

/** Lets the secretariat file and check the translation of a whole text: in its version, or beside it once that is adopted. */
export class TextTranslationService {
  constructor(private readonly transactions: Transactions) {}

  async file(viewer: Viewer, input: FileTranslationInput): Promise<Recommendation> {
    const id = requireId(input.recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: text, roundTable, admission } = await lockRow(tx, viewer, Recommendation, id);
      if (!isAdopted(text)) requireNotOver(roundTable);
      if (!admission.isSecretariat) refuseViewer("SECRETARIAT_ONLY", "Only the secretariat can file translations.");
      const typed = requireTypedText(input);
      const title = input.title == null ? null : requireText("title", input.title, MAX_TITLE_LENGTH);
      if (input.replacesConformed && input.isConformed)
        refuseInput("VALUES_CONFLICT", "isConformed", "The new translation must be checked again. File it as a draft.");
      const request = { ...input, typed, title, by: admission.participationId };
      if (isAdopted(text)) {
        await requireTranslatable(tx, roundTable, text, input);
        await translateAdopted(tx, text, request);
      } else await translateVersion(tx, roundTable, text, request);
      return tx.findOneByOrFail(Recommendation, { id });
    });
  }
}

async function translateAdopted(tx: Transaction, text: Recommendation, request: TranslationRequest): Promise<void> {
  const { locale, title, isConformed, replacesConformed, by } = request;
  const shown = await readShownText(tx, text);
  requireSeen({
    field: "expectedCorrigendumCount",
    sent: request.expectedCorrigendumCount,
    ifOmitted: 0,
    current: shown.stored.corrigenda.length,
    refusal: { version: text.currentVersion },
  });
  const filed = shown.paragraphsIn(locale);
  const submitted = readSubmittedText(request.typed, filed);
  const { isPrinted, filedById } = shown.language(locale);
  const translation = { filed, draftedById: isPrinted ? null : filedById };
  requireSeenTranslation({ ...text, titleTranslations: shown.titleTranslations }, translation, submitted, request);
  const sent = completeParagraphs(filed, submitted).filter(({ id }) => "texts" in submitted || submitted.byId.has(id));
  const words = new Map<Place, string>(sent.map((paragraph) => [paragraph.id, paragraph.text]));
  if (title !== null) words.set(null, title);
  const filing = { locale, words, isChecked: isConformed, replacesChecked: replacesConformed === true, by };
  await fileLateTranslation(tx, text, shown, filing);
}
