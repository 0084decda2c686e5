import { requireDistinct, requireId, requireText } from "../../platform/graphql/input.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { joinText, MAX_TEXT_LENGTH } from "../recommendation/paragraphs.rules.js";
import {
  MAX_STORED_TEXT_LENGTH,
  MAX_TITLE_LENGTH,
  refuseTooLong,
  requireParagraphText,
} from "../recommendation/text-input.js";
import { refuseInput } from "../refusals.js";
import { requireSeen } from "../require-seen.js";
import { type CorrigendumChangeInput, MAX_CHANGES } from "./corrigendum.inputs.js";
import type { Change } from "./corrigendum.rules.js";
import type { ShownText } from "./shown-text.js";

const FIELD = "changes";

/** Returns the changes in the order of the text. Throws `InvalidInput` or `StaleVersion` unless each one changes present words. */
export function requireChanges(text: ShownText, locale: Locale, given: readonly CorrigendumChangeInput[]): Change[] {
  if (given.length === 0) refuseInput("VALUE_MISSING", FIELD, "Send at least one change.");
  if (given.length > MAX_CHANGES)
    refuseInput("VALUE_OUT_OF_RANGE", FIELD, `A corrigendum can have at most ${MAX_CHANGES} changes.`);
  const paragraphIds = text.places.filter((one) => one !== null);
  if (paragraphIds.some((id) => text.wordsAt(id, locale) === undefined))
    refuseInput(
      "TRANSLATION_MISSING",
      "locale",
      "The text has no complete translation into this language. Until the conclusions are published, fileTranslation adds one.",
    );
  const changes = given.map((one, index) => requireChange(text, locale, one, index));
  const places = changes.map(({ paragraphId }) => String(paragraphId));
  requireDistinct(FIELD, places, "Send each paragraph and the title only once.");
  const byPlace = new Map(changes.map((one) => [one.paragraphId, one]));
  const limit = locale === text.version.originalLocale ? MAX_TEXT_LENGTH : MAX_STORED_TEXT_LENGTH;
  const whole = joinText(paragraphIds.map((id) => byPlace.get(id)?.after ?? text.wordsAt(id, locale)!));
  const isLonger = changes.some(({ before, after }) => after.length > before.length);
  if (isLonger && whole.length > limit) refuseTooLong(FIELD, limit);
  return text.places.flatMap((place) => byPlace.get(place) ?? []);
}

function requireChange(text: ShownText, locale: Locale, given: CorrigendumChangeInput, index: number): Change {
  const paragraphId = given.paragraphId == null ? null : requireId(given.paragraphId);
  if (!text.places.includes(paragraphId))
    refuseInput("VALUE_UNKNOWN", FIELD, "A paragraphId does not belong to the adopted version.");
  const after =
    paragraphId === null ? requireText(FIELD, given.text, MAX_TITLE_LENGTH) : requireParagraphText(FIELD, given.text);
  if (paragraphId === null && after.includes("\n")) refuseInput("VALUE_INVALID", FIELD, "A title has only one line.");
  // People read the original title where it is not translated.
  const before = text.wordsAt(paragraphId, locale) ?? text.title;
  const first = text.stored.corrigenda
    .flatMap((corrigendum) => (corrigendum.locale === locale ? corrigendum.changes : []))
    .find((change) => change.paragraphId === paragraphId);
  requireSeen({
    field: `changes[${index}].expectedText`,
    sent: given.expectedText,
    ifOmitted: first?.before ?? before,
    current: before,
    refusal: { version: text.version.number },
  });
  if (after === before)
    refuseInput("VALUE_INVALID", FIELD, "A change has the words that the text has already. Leave it out.");
  return { paragraphId, before, after };
}
