import type { EntityManager } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { languageTag, type Locale } from "../../platform/graphql/locale.js";
import { StaleVersion } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Conference } from "../conference/conference.entity.js";
import { refuseInput, refuseState } from "../refusals.js";
import { requireVersion } from "../require-seen.js";
import type { RoundTableAccess } from "../round-table/access.js";
import { requireAmendable } from "../recommendation/amendments/proposing/amendment-checks.js";
import { replaceWords } from "../recommendation/amendments/proposing/replace-words.js";
import { adaptAmendmentsToTranslation } from "../recommendation/amendments/adoption/settle-amendments.js";
import {
  readConformity,
  readFiledParagraphs,
  requireDraft,
  saveTitle,
  saveTranslation,
} from "../recommendation/translations/filed-translations.js";
import { joinText } from "../recommendation/paragraphs.rules.js";
import { TEXT_ROWS, PARAGRAPHS_CONTENT } from "../recommendation/recommendation.audit.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { TranslationFiledEvent } from "../recommendation/recommendation.events.js";
import { isAdopted, isVotable } from "../recommendation/recommendation.rules.js";
import {
  Conformity,
  RecommendationText,
  RecommendationVersion,
} from "../recommendation/versions/recommendation-version.entity.js";
import { MAX_STORED_TEXT_LENGTH, refuseTooLong } from "../recommendation/text-input.js";
import {
  completeParagraphs,
  type FiledParagraph,
  isSameText,
  readSubmittedText,
  type SubmittedText,
  type TypedText,
} from "../recommendation/translations/translation-input.js";
import type { FileTranslationInput } from "../recommendation/translations/translation.inputs.js";
import { requireSeenTranslation } from "./require-seen-translation.js";

/** Replacing a conformed translation adds a version that has the hash of the one before it. All versions are kept. */
export const MAX_EQUAL_VERSIONS = 100;

/** A translation that was sent, beside the one that the current version has. */
interface Filing {
  readonly recommendation: Recommendation;
  readonly version: RecommendationVersion;
  readonly locale: Locale;
  readonly conformity: Conformity | null;
  readonly filed: readonly FiledParagraph[];
  readonly submitted: SubmittedText;
  readonly title: string | null;
  readonly by: string;
}

/** The input of `fileTranslation`, with its words checked. */
export interface TranslationRequest extends FileTranslationInput {
  readonly typed: TypedText;
  readonly title: string | null;
  /** The participation. */
  readonly by: string;
}

/**
 * Files a translation in the current version of an undecided text, which the caller must have locked. It replaces a draft
 * translation, and a conformed one only if the request says so. Sending the same conformed translation again changes nothing, except
 * that it can add a title that is missing.
 */
export async function translateVersion(
  tx: Transaction,
  roundTable: RoundTableAccess["roundTable"],
  recommendation: Recommendation,
  request: TranslationRequest,
): Promise<void> {
  const { locale, isConformed, replacesConformed, title, by } = request;
  const where = { recommendationId: recommendation.id, number: recommendation.currentVersion };
  const version = await tx.findOneByOrFail(RecommendationVersion, where);
  const mayBeRetry = replacesConformed && version.number === request.expectedVersion + 1 && version.createdById === by;
  if (!mayBeRetry) await requireTranslatable(tx, roundTable, recommendation, request);
  const filed = await readFiledParagraphs(tx, version.id, locale);
  const conformity = await readConformity(tx, version.id, locale);
  const submitted = readSubmittedText(request.typed, filed);
  const filing = { recommendation, version, locale, conformity, filed, submitted, title, by };
  if (mayBeRetry) return isFiled(filing) ? undefined : refuse(new StaleVersion(version.number));
  const draft = await tx.findOneBy(RecommendationText, { versionId: version.id, locale, conformity: Conformity.DRAFT });
  requireSeenTranslation(recommendation, { filed, draftedById: draft?.filedById ?? null }, submitted, request);
  if (replacesConformed && conformity === Conformity.CONFORMED) await replaceConformed(tx, filing);
  else await fileInVersion(tx, filing, isConformed);
}

function isFiled({ recommendation, locale, conformity, filed, submitted, title }: Filing): boolean {
  const hasTitle = title === null || title === recommendation.titleTranslations[languageTag(locale)];
  return conformity !== null && conformity !== Conformity.ORIGINAL && hasTitle && isSameText(filed, submitted);
}

async function fileInVersion(tx: Transaction, filing: Filing, isConformed: boolean): Promise<void> {
  const { recommendation, version, locale, conformity, filed, submitted, title, by } = filing;
  const publish = (): void => {
    const payload = { recommendationId: recommendation.id, version: version.number, locale, conformed: isConformed };
    tx.publish(TranslationFiledEvent, recommendation.roundTableId, payload);
  };
  if (conformity === Conformity.CONFORMED && isConformed && isSameText(filed, submitted)) {
    const filedTitle = recommendation.titleTranslations[languageTag(locale)];
    if (title === null || title === filedTitle) return;
    if (filedTitle === undefined) {
      await saveTitle(tx, recommendation, locale, title);
      return publish();
    }
  }
  requireDraft(conformity);
  const paragraphs = requireParagraphs(filing);
  const texts = new Map(paragraphs.map((one) => [one.id, one.text]));
  await adaptAmendmentsToTranslation(tx, recommendation, { locale, texts });
  await tx.auditChange(PARAGRAPHS_CONTENT, version.id);
  await saveTranslation(tx, version.id, locale, paragraphs, isConformed, by);
  if (title !== null) await saveTitle(tx, recommendation, locale, title);
  await tx.audit(TEXT_ROWS, { version_id: version.id, locale });
  publish();
}

/** Ballots and the audit trail rest on a conformed translation, so it stays in its version. */
async function replaceConformed(tx: Transaction, filing: Filing): Promise<void> {
  const { recommendation, version, locale, title, by } = filing;
  const { id } = recommendation;
  await requireAmendable(tx, recommendation);
  if ((await tx.countBy(RecommendationVersion, { recommendationId: id, hash: version.hash })) >= MAX_EQUAL_VERSIONS)
    refuseState(
      "TOO_MANY_VERSIONS",
      recommendation,
      `The text has ${MAX_EQUAL_VERSIONS} versions that differ only in their translations, and can get no more.`,
    );
  const words = [...requireParagraphs(filing), ...(title === null ? [] : [{ id, text: title }])];
  await replaceWords(
    tx,
    recommendation,
    words.map((one) => ({ ...one, locale })),
    { by, languages: [{ locale, conformity: Conformity.DRAFT, filedById: by }] },
  );
}

function requireParagraphs({ filed, submitted }: Filing): { id: string; text: string }[] {
  const paragraphs = completeParagraphs(filed, submitted);
  if (joinText(paragraphs.map(({ text }) => text)).length > MAX_STORED_TEXT_LENGTH)
    refuseTooLong("paragraphs", MAX_STORED_TEXT_LENGTH);
  return paragraphs;
}

export async function requireTranslatable(
  tx: EntityManager,
  roundTable: RoundTableAccess["roundTable"],
  recommendation: Recommendation,
  { expectedVersion, locale }: FileTranslationInput,
): Promise<void> {
  const { state, currentVersion } = recommendation;
  requireVersion(expectedVersion, currentVersion);
  if (!isVotable(state) && !isAdopted(recommendation))
    refuseState(
      "RECOMMENDATION_STATE",
      recommendation,
      `The recommendation is ${state}. Only a text that is adopted or waits for its decision can be translated.`,
    );
  const conference = await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId });
  if (!conference.workingLanguages.includes(locale))
    refuseInput("NOT_WORKING_LANGUAGE", "locale", "This is not a working language of the conference.");
}
