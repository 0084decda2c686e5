import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId } from "../../../platform/graphql/input.js";
import { languageTag } from "../../../platform/graphql/locale.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { QUOTAS, RATES } from "../../quotas.rules.js";
import { requireAmendable } from "../../recommendation/amendments/proposing/amendment-checks.js";
import { readTranslations } from "../../recommendation/amendments/adoption/merge-translations.js";
import { readAmendedText, unsettledAmendments } from "../../recommendation/amendments/adoption/settle-amendments.js";
import { withTitle } from "../../recommendation/amendments/title.rules.js";
import { requireStaffWriter } from "../../recommendation/chairs-text.js";
import { paragraphNumbers } from "../../recommendation/numbering.rules.js";
import { RecommendationVersion } from "../../recommendation/versions/recommendation-version.entity.js";
import { Recommendation } from "../../recommendation/recommendation.entity.js";
import { hasSameWords } from "../../recommendation/translations/same-words.rules.js";
import { type MergedTranslation, readCurrentText } from "../../recommendation/versions/text-versions.js";
import { refuseInput, refuseState, requireRoom } from "../../refusals.js";
import { requireVersion } from "../../require-seen.js";
import { lockRow, requireNotOver } from "../../round-table/access.js";
import { limitRate } from "../../round-table/limit-rate.js";
import { EDITORIAL_CONTENT } from "./editorial-correction.audit.js";
import { EditorialCorrection } from "./editorial-correction.entity.js";
import { TextCorrectedEvent, TextCorrectionUndoneEvent } from "./editorial-correction.events.js";
import type { CorrectTextInput, UndoTextCorrectionInput } from "./editorial-correction.inputs.js";
import { quotedWords, withCorrectedEnd } from "./editorial-correction.rules.js";
import { requireCorrection, requireRequest } from "./require-correction.js";
import { type Step, writeCorrection } from "./write-correction.js";

export interface CorrectedText {
  readonly recommendation: Recommendation;
  readonly correction: EditorialCorrection;
}

/** Lets staff correct an undecided text without a ballot, and take that back. Each step is a new version. */
export class EditorialCorrectionService {
  constructor(private readonly transactions: Transactions) {}

  correct(viewer: Viewer, input: CorrectTextInput): Promise<CorrectedText> {
    const recommendationId = requireId(input.recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: text, roundTable, admission } = await lockRow(tx, viewer, Recommendation, recommendationId);
      const requested = requireRequest(input);
      requireStaffWriter(admission, "An editorial correction");
      requireNotOver(roundTable);
      await requireAmendable(tx, text);
      requireVersion(input.expectedVersion, text.currentVersion);
      const count = await tx.countBy(EditorialCorrection, { recommendationId });
      requireRoom(
        "QUOTA_REACHED",
        count,
        QUOTAS.editorialCorrections,
        "A text can have {quota} editorial corrections.",
      );
      await limitRate(tx, admission, "drafting", RATES.drafting);
      const current = await readCurrentText(tx, text);
      const paragraphs = withTitle(current.paragraphs, recommendationId, text.title);
      const step = requireCorrection(paragraphs, await unsettledAmendments(tx, recommendationId), requested);

      const translations = await followingTranslations(tx, text, step);
      const version = await writeCorrection(tx, text, current, step, { by: admission.participationId, translations });
      await insertCorrection(tx, recommendationId, version, step);
      tx.publish(TextCorrectedEvent, roundTable.id, { recommendationId, version });
      return readResult(tx, recommendationId, version);
    });
  }

  /** Safe to repeat. */
  undo(viewer: Viewer, { version, ...input }: UndoTextCorrectionInput): Promise<CorrectedText> {
    const recommendationId = requireId(input.recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: text, roundTable, admission } = await lockRow(tx, viewer, Recommendation, recommendationId);
      requireStaffWriter(admission, "Undoing an editorial correction");
      const { versionId, paragraphId, undoneAt } =
        (await tx.findOneBy(EditorialCorrection, { recommendationId, version })) ??
        refuseInput("VALUE_UNKNOWN", "version", "No editorial correction has created this version.");
      if (undoneAt) return readResult(tx, recommendationId, version);
      requireNotOver(roundTable);
      await requireAmendable(tx, text);
      if (text.currentVersion !== version)
        refuseState("CORRECTION_NOT_LAST", text, "The text has changed since. Correct it again, or amend it.");
      const earlier = { id: recommendationId, currentVersion: version - 1 };
      const [paragraphs, former] = [await readAmendedText(tx, text), await readAmendedText(tx, earlier)];
      const at = paragraphs.findIndex(({ id }) => id === (paragraphId ?? recommendationId));
      const step = { paragraphs, before: paragraphs[at]!, after: former[at]! };
      const followed = await followingTranslations(tx, text, step);
      // Versions do not keep translated titles, so nobody knows whether one is still the title that was checked.
      const restored = step.before.isTitle
        ? { translations: followed }
        : { translations: asBefore(followed, await readTranslations(tx, earlier), step), restores: version - 1 };

      const change = { by: admission.participationId, ...restored };
      await writeCorrection(tx, text, await readCurrentText(tx, text), step, change);
      await tx.auditChange(EDITORIAL_CONTENT, versionId);
      await tx.update(EditorialCorrection, { versionId }, { undoneAt: () => "clock_timestamp()" });
      tx.publish(TextCorrectionUndoneEvent, roundTable.id, { recommendationId, version });
      return readResult(tx, recommendationId, version);
    });
  }
}

/** Translations stay. If a word has changed, nobody knows whether they are still right, so they must be checked again. */
async function followingTranslations(
  tx: Transaction,
  text: Recommendation,
  { before, after }: Step,
): Promise<MergedTranslation[]> {
  const keepsConformity = hasSameWords(before.text, after.text);
  const current = (await readTranslations(tx, text)).filter(({ id, isOutdated }) => id !== text.id && !isOutdated);
  if (before.isTitle) {
    // A title is checked with the paragraphs. Handing in one of them makes its language a draft.
    const oneOfEach = new Map(current.map((one) => [one.locale, one]));
    return [...oneOfEach.values()].filter(
      ({ locale }) => !keepsConformity && text.titleTranslations[languageTag(locale)],
    );
  }
  return current
    .filter(({ id }) => id === before.id && before.text !== after.text)
    .map((one) => ({ ...one, text: withCorrectedEnd(one.text, one.locale, before.text, after.text), keepsConformity }));
}

/** For an undo. A translation that nobody has touched since the correction comes back exactly as it was. */
function asBefore(
  followed: readonly MergedTranslation[],
  earlier: readonly MergedTranslation[],
  { before, after }: Step,
): MergedTranslation[] {
  const thereAndBack = ({ text, locale }: MergedTranslation): string =>
    withCorrectedEnd(withCorrectedEnd(text, locale, after.text, before.text), locale, before.text, after.text);
  return followed.map((one) => {
    const former = earlier.find(({ id, locale }) => id === one.id && locale === one.locale);
    return former && thereAndBack(former) === one.text ? { ...one, text: former.text } : one;
  });
}

async function insertCorrection(
  tx: Transaction,
  recommendationId: string,
  version: number,
  { paragraphs, before, after }: Step,
): Promise<void> {
  const { id: versionId } = await tx.findOneByOrFail(RecommendationVersion, { recommendationId, number: version });
  await tx.insert(EditorialCorrection, {
    versionId,
    recommendationId,
    version,
    paragraphId: before.isTitle ? null : before.id,
    paragraphNumber: paragraphNumbers(paragraphs.slice(0, -1))[paragraphs.indexOf(before)] ?? null,
    ...(before.text !== after.text && quotedWords(before.text, after.text)),
    level: before.level === after.level ? null : after.level,
  });
  tx.auditNew(EDITORIAL_CONTENT, versionId);
}

async function readResult(tx: Transaction, recommendationId: string, version: number): Promise<CorrectedText> {
  return {
    recommendation: await tx.findOneByOrFail(Recommendation, { id: recommendationId }),
    correction: await tx.findOneByOrFail(EditorialCorrection, { recommendationId, version }),
  };
}
