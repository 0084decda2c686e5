import type { EntityManager } from "typeorm";
import type { Transactions } from "../../../event-log/transactions.js";
import { requireDistinct, requireId } from "../../../platform/graphql/input.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseInput } from "../../refusals.js";
import { requireVersion } from "../../require-seen.js";
import { lockRow, requireChair, requireNotOver } from "../../round-table/access.js";
import { requireAmendable } from "../amendments/proposing/amendment-checks.js";
import { readTranslations } from "../amendments/adoption/merge-translations.js";
import { adaptAmendmentsToRevision, adaptAmendmentsToTranslation } from "../amendments/adoption/settle-amendments.js";
import { findReferences } from "./find-references.rules.js";
import type { Paragraph } from "../paragraphs.rules.js";
import { Recommendation } from "../recommendation.entity.js";
import { RecommendationRevisedEvent, ReferencesCorrectedEvent } from "../recommendation.events.js";
import type { CorrectReferencesInput, ReferenceCorrectionInput } from "./reference.inputs.js";
import {
  type CitingText,
  keyOf,
  Outline,
  referencesIn,
  renumber,
  rewritten,
  type ShiftedReference,
  shiftedReferences,
} from "./references.rules.js";
import { citingText, referenceIdOf } from "./shifted-references.js";
import { type MergedTranslation, readCurrentText, replaceText } from "../versions/text-versions.js";

const MAX_CORRECTIONS = 500;

interface Correction extends ShiftedReference {
  readonly ordinals: readonly number[];
  readonly isKept: boolean;
}

/** Lets the chair correct the numbers of references that decisions have shifted. */
export class ReferenceService {
  constructor(private readonly transactions: Transactions) {}

  async correct(viewer: Viewer, input: CorrectReferencesInput): Promise<Recommendation> {
    const id = requireId(input.recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: recommendation, roundTable, admission } = await lockRow(tx, viewer, Recommendation, id);
      requireChair(admission, "Correcting a reference");
      requireNotOver(roundTable);
      await requireAmendable(tx, recommendation);
      requireVersion(input.expectedVersion, recommendation.currentVersion);
      const before = await readCurrentText(tx, recommendation);
      const text = citingText(before.version, before.paragraphs);
      const corrections = requireCorrections(text, input.corrections);
      const paragraphs = text.paragraphs.map((one) => corrected(one, corrections));
      const translations = await correctTranslations(tx, recommendation, text, corrections);
      for (const locale of new Set(translations.map((one) => one.locale))) {
        const texts = new Map(
          translations.flatMap((one) => (one.locale === locale ? [[one.id, one.text] as const] : [])),
        );
        await adaptAmendmentsToTranslation(tx, recommendation, { locale, texts });
      }
      const version = await replaceText(tx, recommendation, before, {
        paragraphs,
        translations,
        meantTargets: remainingTargets({ ...text, paragraphs }, corrections),
        corrections: corrections.map(({ paragraphId, paragraph: { text: words }, reference, ordinals }) => {
          return {
            paragraphId,
            cited: words.slice(reference.start, reference.end),
            corrected: rewritten(words, reference, ordinals),
          };
        }),
        by: admission.participationId,
      });
      tx.publish(ReferencesCorrectedEvent, roundTable.id, { recommendationId: id, version });
      tx.publish(RecommendationRevisedEvent, roundTable.id, { recommendationId: id, version });
      await adaptAmendmentsToRevision(tx, recommendation, before.paragraphs, paragraphs, "KEPT");
      return tx.findOneByOrFail(Recommendation, { id });
    });
  }
}

function requireCorrections(text: CitingText, requested: readonly ReferenceCorrectionInput[]): Correction[] {
  if (requested.length === 0) refuseInput("VALUE_MISSING", "corrections", "Name at least one reference.");
  if (requested.length > MAX_CORRECTIONS)
    refuseInput("VALUE_OUT_OF_RANGE", "corrections", `At most ${MAX_CORRECTIONS} references can be corrected at once.`);
  const ids = requested.map(({ referenceId }) => referenceId);
  requireDistinct("corrections", ids, "A reference is named twice.");
  const shifted = new Map(shiftedReferences(text).map((one) => [referenceIdOf(one), one]));
  const outline = new Outline(text.paragraphs);
  return requested.map(({ referenceId, targetParagraphId, isKept }) => {
    const found =
      shifted.get(referenceId) ??
      refuseInput("VALUE_UNKNOWN", "referenceId", "The current version has no shifted reference with this id.");
    const { reference, paragraphId } = found;
    if (isKept && targetParagraphId != null)
      refuseInput("VALUES_CONFLICT", "isKept", "Send either targetParagraphId or isKept, not both.");
    if (isKept) return { ...found, ordinals: reference.numerals.map(({ ordinal }) => ordinal), isKept };
    const targetId = targetParagraphId?.toLowerCase() ?? found.targetId;
    const ordinals =
      outline.ordinalsFor(reference, paragraphId, targetId) ??
      refuseInput(
        "REFERENCE_NEEDS_WORDS",
        "targetParagraphId",
        "No number alone leads to that paragraph, or it was deleted. Choose one on the level that the reference cites, keep the number with `isKept`, or amend its words.",
      );
    return { ...found, targetId, ordinals, isKept: false };
  });
}

function corrected(paragraph: Paragraph, corrections: readonly Correction[]): Paragraph {
  const own = corrections.filter(({ paragraphId }) => paragraphId === paragraph.id);
  if (own.length === 0) return paragraph;
  return {
    ...paragraph,
    text: renumber(
      paragraph.text,
      own.map((one) => [one.reference, one.ordinals]),
    ),
  };
}

/** Returns the targets to which the numbers of the corrected text still do not lead. */
function remainingTargets({ paragraphs, locale, meant }: CitingText, corrections: readonly Correction[]) {
  const outline = new Outline(paragraphs);
  const byId = new Map(paragraphs.map((one) => [one.id, one]));
  const made = new Map(corrections.map((one) => [referenceIdOf(one), one]));
  return meant.flatMap((one) => {
    const { paragraphId, index } = one;
    const correction = made.get(referenceIdOf(one));
    const targetId = correction?.targetId ?? one.targetId;
    const reference = referencesIn(byId.get(paragraphId)!, locale)[index];
    const isSettled = !reference || correction?.isKept || outline.find(reference, paragraphId) === targetId;
    return isSettled ? [] : { paragraphId, index, targetId };
  });
}

/**
 * Corrects the same references in the translations. A translation in which one of them is not found as often as in the
 * original is left out, so that it shows as outdated.
 */
async function correctTranslations(
  tx: EntityManager,
  recommendation: Recommendation,
  original: CitingText,
  corrections: readonly Correction[],
): Promise<MergedTranslation[]> {
  const changed = corrections.filter(({ reference, ordinals }) =>
    ordinals.some((ordinal, index) => ordinal !== reference.numerals[index]!.ordinal),
  );
  return (await readTranslations(tx, recommendation)).flatMap(({ id, locale, text, isOutdated }) => {
    const own = changed.filter(({ paragraphId }) => paragraphId === id);
    if (own.length === 0 || isOutdated) return [];
    const [translated, originals] = [
      findReferences(text, locale),
      referencesIn(own[0]!.paragraph, original.locale),
    ].map((references) => Map.groupBy(references, keyOf));
    const pairs = own.flatMap(({ reference, ordinals }) => {
      const [theirs, ours] = [translated!.get(keyOf(reference)) ?? [], originals!.get(keyOf(reference))!];
      return theirs.length === ours.length ? [[theirs[ours.indexOf(reference)]!, ordinals] as const] : [];
    });
    return pairs.length === own.length ? { id, locale, text: renumber(text, pairs), keepsConformity: true } : [];
  });
}
