import type { EntityManager } from "typeorm";
import type { Transactions } from "../../../event-log/transactions.js";
import { StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { requireId } from "../../../platform/graphql/input.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { Conference } from "../../conference/conference.entity.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseInput, refuseState, refuseViewer } from "../../refusals.js";
import { requireNotOver } from "../../round-table/access.js";
import type { Recommendation } from "../recommendation.entity.js";
import { requireParagraphText } from "../text-input.js";
import { readCurrentText } from "../text-versions.js";
import { AmendmentText } from "./amendment-text.entity.js";
import type { Amendment } from "./amendment.entity.js";
import { AmendmentTranslatedEvent, idsOf } from "./amendment.events.js";
import type { FileAmendmentTranslationInput } from "./amendment.mutations.js";
import { lockAmendment } from "./lock-amendment.js";
import { isUnsettled } from "./amendment.rules.js";
import type { AmendmentChange } from "./apply-amendment.rules.js";
import { deleteTexts, readTranslations } from "./merge-translations.js";
import { changeOf } from "./settle-amendments.js";
import { applyEdits, editsBetween, keepTypography } from "./word-edits.rules.js";

/** Lets the secretariat translate amendments, so that adopting them also changes the translations of the text. */
export class AmendmentTranslationService {
  constructor(private readonly transactions: Transactions) {}

  /** Files or replaces the translation of an amendment into one language. Safe to repeat. */
  async file(viewer: Viewer, input: FileAmendmentTranslationInput): Promise<Amendment> {
    const { locale, text: submitted, expectedText } = input;
    const id = requireId(input.amendmentId);
    return this.transactions.run(viewer, async (tx) => {
      const { access, recommendation, amendment } = await lockAmendment(tx, viewer, id);
      const { roundTable, admission } = access;
      requireNotOver(roundTable);
      if (!admission.isSecretariat) refuseViewer("SECRETARIAT_ONLY", "Only the secretariat can file translations.");
      const text = requireParagraphText("text", submitted);
      await requireTranslatable(tx, recommendation, amendment, locale, roundTable.conferenceId);
      const before = await readTarget(tx, recommendation, amendment, locale);
      const translation = { locale, ...withEdits(before, changeOf(amendment), text) };
      const existing = await tx.findOneBy(AmendmentText, { amendmentId: id, locale });
      if (existing?.text === translation.text) return amendment;
      if (expectedText != null && expectedText !== (existing?.text ?? ""))
        refuse(new StaleVersion(recommendation.currentVersion));
      // Translations of the amendments to this one refer to the old text.
      await deleteTexts(tx, id, locale);
      await tx.insert(AmendmentText, { amendmentId: id, ...translation, filedById: admission.participationId });
      tx.publish(AmendmentTranslatedEvent, amendment.roundTableId, { ...idsOf(amendment), locale });
      return amendment;
    });
  }
}

async function requireTranslatable(
  tx: EntityManager,
  recommendation: Recommendation,
  amendment: Amendment,
  locale: Locale,
  conferenceId: string,
): Promise<void> {
  if (!isUnsettled(amendment.state))
    refuseState("AMENDMENT_STATE", amendment, `The amendment is ${amendment.state} and needs no translation.`);
  if (amendment.text === null)
    refuseInput("AMENDMENT_HAS_NO_TEXT", "amendmentId", `A ${amendment.kind} amendment has no text to translate.`, [
      amendment,
    ]);
  const { workingLanguages } = await tx.findOneByOrFail(Conference, { id: conferenceId });
  const { version } = await readCurrentText(tx, recommendation);
  if (!workingLanguages.includes(locale) || locale === version.originalLocale)
    refuseInput(
      "NOT_WORKING_LANGUAGE",
      "locale",
      "This is not a working language into which the text can be translated.",
    );
}

/** Returns the translation of the text that an amendment changes; null if it adds a paragraph. */
async function readTarget(
  tx: EntityManager,
  recommendation: Recommendation,
  { paragraphId, parentId, state }: Amendment,
  locale: Locale,
): Promise<string | null> {
  if (parentId !== null) {
    const parent = await tx.findOneBy(AmendmentText, { amendmentId: parentId, locale });
    return (
      parent?.text ??
      refuseState("TRANSLATION_MISSING", state, "Translate the amendment that this one amends first.", [
        { id: parentId },
      ])
    );
  }
  if (paragraphId === null) return null;
  const translated = await readTranslations(tx, recommendation);
  const found = translated.find((one) => one.id === paragraphId && one.locale === locale && !one.isOutdated);
  return (
    found?.text ??
    refuseState("TRANSLATION_MISSING", state, "Translate the paragraph that this amendment changes first.", [
      recommendation,
    ])
  );
}

function withEdits(
  before: string | null,
  { edits: original, number }: AmendmentChange,
  text: string,
): Pick<AmendmentText, "text" | "edits"> {
  if (before === null) return { text, edits: null };
  const edits = editsBetween(before, keepTypography(before, text), original?.[0]?.order ?? number);
  return { text: applyEdits(before, edits), edits };
}
