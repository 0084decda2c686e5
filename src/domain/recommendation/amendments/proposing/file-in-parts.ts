/** Files a translation part by part, so that readers get each paragraph at once. The recommendation must be locked and votable. */
import type { Transaction } from "../../../../event-log/transactions.js";
import type { Locale } from "../../../../platform/graphql/locale.js";
import {
  readConformity,
  readFiledParagraphs,
  requireDraft,
  saveParagraphs,
  saveTitle,
  saveTranslation,
} from "../../translations/filed-translations.js";
import { joinText } from "../../paragraphs.rules.js";
import { withoutTypedNumbers } from "../../reading/read-paragraphs.rules.js";
import { RecommendationVersion } from "../../versions/recommendation-version.entity.js";
import { PARAGRAPHS_CONTENT, TEXT_ROWS } from "../../recommendation.audit.js";
import type { Recommendation } from "../../recommendation.entity.js";
import { TranslationFiledEvent } from "../../recommendation.events.js";
import { MAX_STORED_TEXT_LENGTH, refuseTooLong, requireParagraphText } from "../../text-input.js";
import type { FiledParagraph } from "../../translations/translation-input.js";
import { adaptAmendmentsToTranslation } from "../adoption/settle-amendments.js";

interface TranslatedParagraph {
  readonly paragraphId: string;
  readonly locale: Locale;
  readonly text: string;
  /** The participation. */
  readonly by: string;
}

/** Returns the paragraph as it is stored. With its last paragraph, the language becomes a draft translation of the whole text. */
export async function fileParagraph(
  tx: Transaction,
  recommendation: Recommendation,
  translated: TranslatedParagraph,
): Promise<string> {
  const { paragraphId: id, locale, by } = translated;
  const versionId = await currentVersionId(tx, recommendation);
  requireDraft(await readConformity(tx, versionId, locale));
  const filed = await readFiledParagraphs(tx, versionId, locale);
  const text = requireParagraph(translated.text, id, filed);
  const paragraphs = filed.flatMap((one) =>
    one.id === id ? { id, text } : one.text === null ? [] : { id: one.id, text: one.text },
  );
  if (joinText(paragraphs.map((one) => one.text)).length > MAX_STORED_TEXT_LENGTH)
    refuseTooLong("text", MAX_STORED_TEXT_LENGTH);

  await adaptAmendmentsToTranslation(tx, recommendation, { locale, texts: new Map([[id, text]]) });
  await tx.auditChange(PARAGRAPHS_CONTENT, versionId);
  if (paragraphs.length < filed.length) await saveParagraphs(tx, versionId, locale, [{ id, text }]);
  else {
    await saveTranslation(tx, versionId, locale, paragraphs, false, by);
    await tx.audit(TEXT_ROWS, { version_id: versionId, locale });
  }
  announce(tx, recommendation, locale);
  return text;
}

/** Returns the translation of one of the `filed` paragraphs without its typed number. */
export function requireParagraph(given: string, id: string, filed: readonly FiledParagraph[]): string {
  const sent = requireParagraphText("text", given);
  const typed = filed.map((one) => (one.id === id ? sent : ""));
  return withoutTypedNumbers(typed, filed)[filed.findIndex((one) => one.id === id)]!;
}

export async function fileTitle(
  tx: Transaction,
  recommendation: Recommendation,
  locale: Locale,
  title: string,
): Promise<string> {
  requireDraft(await readConformity(tx, await currentVersionId(tx, recommendation), locale));
  await saveTitle(tx, recommendation, locale, title);
  announce(tx, recommendation, locale);
  return title;
}

async function currentVersionId(tx: Transaction, { id, currentVersion }: Recommendation): Promise<string> {
  return (await tx.findOneByOrFail(RecommendationVersion, { recommendationId: id, number: currentVersion })).id;
}

function announce(tx: Transaction, { id, roundTableId, currentVersion }: Recommendation, locale: Locale): void {
  tx.publish(TranslationFiledEvent, roundTableId, {
    recommendationId: id,
    version: currentVersion,
    locale,
    conformed: false,
  });
}
