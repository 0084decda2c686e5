import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId, requireText } from "../../../platform/graphql/input.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { Conference } from "../../conference/conference.entity.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseInput, refuseState, refuseViewer } from "../../refusals.js";
import { requireSeen } from "../../require-seen.js";
import { requireNotOver } from "../../round-table/access.js";
import type { Recommendation } from "../recommendation.entity.js";
import { joinText, MAX_TEXT_LENGTH } from "../paragraphs.rules.js";
import { readWording } from "../reading/read-text.rules.js";
import { MAX_TITLE_LENGTH } from "../text-input.js";
import { readCurrentText } from "../versions/text-versions.js";
import { requireSeenAmendment } from "./amendment-guards.js";
import { AmendmentText } from "./amendment-text.entity.js";
import { Amendment } from "./amendment.entity.js";
import { AmendmentTranslatedEvent, idsOf } from "./amendment.events.js";
import type { FileAmendmentTranslationInput } from "./amendment.inputs.js";
import { lockAmendment } from "./lock-amendment.js";
import { isUnsettled } from "./amendment.rules.js";
import { type AmendmentChange, changesOf, paragraphsWrittenBy } from "./change.rules.js";
import { deleteTexts, inLanguage, readTexts, readTranslations, textColumnsFor } from "./adoption/merge-translations.js";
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
      const text = requireText("text", submitted, MAX_TEXT_LENGTH);
      await requireTranslatable(tx, recommendation, amendment, locale, roundTable.conferenceId);
      await requireSeenAmendment(tx, recommendation, amendment, input);
      await fileAmendmentText(tx, recommendation, amendment, {
        locale,
        text,
        expectedText: expectedText ?? "",
        by: admission.participationId,
      });
      return amendment;
    });
  }
}

interface FiledText {
  readonly locale: Locale;
  readonly text: string;
  /** Without it, the caller has checked what the translation replaces. */
  readonly expectedText?: string;
  /** The participation. */
  readonly by: string;
}

/** Returns the translation as it is stored. The amendment must be unsettled and have a text, and its recommendation be locked. */
export async function fileAmendmentText(
  tx: Transaction,
  recommendation: Recommendation,
  amendment: Amendment,
  { locale, text, expectedText, by }: FiledText,
): Promise<string> {
  const { id } = amendment;
  const changes = changesOf(amendment).filter((change) => change.text !== null);
  const targets = await readTargets(tx, recommendation, amendment, changes, locale);
  const translation = { locale, ...textColumnsFor(id, translate(recommendation, changes, targets, text)) };
  const existing = await tx.findOneBy(AmendmentText, { amendmentId: id, locale });
  if (existing?.text === translation.text) return translation.text;
  const refusal = { version: recommendation.currentVersion };
  if (expectedText !== undefined)
    requireSeen({ field: "expectedText", sent: expectedText, current: existing?.text ?? "", refusal });
  // Translations of the amendments to this one refer to the old text.
  await deleteTexts(tx, id, locale);
  await tx.insert(AmendmentText, { amendmentId: id, ...translation, filedById: by });
  tx.publish(AmendmentTranslatedEvent, amendment.roundTableId, { ...idsOf(amendment), locale });
  return translation.text;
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
  if (changesOf(amendment).every(({ text }) => text === null))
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

/** Returns for each change the translation of the text that it changes; null if it adds a paragraph. */
async function readTargets(
  tx: EntityManager,
  recommendation: Recommendation,
  { parentId, state }: Amendment,
  changes: readonly AmendmentChange[],
  locale: Locale,
): Promise<(string | null)[]> {
  if (parentId !== null) {
    const parent = [await tx.findOneByOrFail(Amendment, { id: parentId })];
    const found = inLanguage(parent, await readTexts(tx, parent), locale).find(({ id }) => id === changes[0]!.parentId);
    const message = "Translate the amendment that this one amends first.";
    return [found?.text ?? refuseState("TRANSLATION_MISSING", state, message, parent)];
  }
  const translated = (await readTranslations(tx, recommendation)).filter(
    (one) => one.locale === locale && !one.isOutdated,
  );
  return changes.map(({ paragraphId }) => {
    if (paragraphId === null) return null;
    const message = `Translate the ${paragraphId === recommendation.id ? "title" : "paragraph"} that this amendment changes first.`;
    const found = translated.find(({ id }) => id === paragraphId);
    return found?.text ?? refuseState("TRANSLATION_MISSING", state, message, [recommendation]);
  });
}

/** Shares out the paragraphs of a translation among the changes, and finds the phrases that each one changes. */
function translate(
  recommendation: Recommendation,
  changes: readonly AmendmentChange[],
  targets: readonly (string | null)[],
  translation: string,
): AmendmentChange[] {
  const earlier = targets.flatMap((text) => text ?? []);
  const parts = readWording(translation, earlier).map(({ text }) => text);
  const counts = changes.map((change) => paragraphsWrittenBy(change).length);
  const count = counts.reduce((sum, one) => sum + one, 0);
  if (parts.length !== count)
    refuseInput(
      "PARAGRAPHS_DIFFER",
      "text",
      `The text has ${parts.length} paragraphs, but the amendment has ${count}.`,
    );
  return changes.map((change, index) => {
    const [text, before] = [joinText(parts.splice(0, counts[index])), targets[index]!];
    if (change.paragraphId === recommendation.id) requireText("text", text, MAX_TITLE_LENGTH);
    return before === null ? { ...change, text, edits: null } : translatedChange(change, before, text);
  });
}

/** Returns a REPLACE in another language, in which it changes the words `before` into `text`. */
export function translatedChange(change: AmendmentChange, before: string, text: string): AmendmentChange {
  const edits = editsBetween(before, keepTypography(before, text), change.edits?.[0]?.order ?? change.number);
  return { ...change, text: applyEdits(before, edits), edits };
}
