import { requireId } from "../../platform/graphql/input.js";
import { languageTag } from "../../platform/graphql/locale.js";
import { normalizeText, visibleText } from "../../platform/kernel/text.js";
import { joinText } from "../recommendation/paragraphs.rules.js";

import type { Recommendation } from "../recommendation/recommendation.entity.js";
import type { FiledParagraph, SubmittedText } from "../recommendation/translations/translation-input.js";
import type { FileTranslationInput } from "../recommendation/translations/translation.inputs.js";
import { type Guard, requireSeen } from "../require-seen.js";

export interface FiledTranslation {
  readonly filed: readonly FiledParagraph[];
  /** The participation that filed it last, while nobody has checked it. */
  readonly draftedById: string | null;
}

/**
 * Throws `StaleVersion` if `fileTranslation` would replace filed words that its sender has not seen, or would call a colleague's
 * draft checked without naming its words. Words that stay as they are need no guard, so a retry may find its own translation.
 */
export function requireSeenTranslation(
  { titleTranslations, currentVersion: version }: Pick<Recommendation, "titleTranslations" | "currentVersion">,
  { filed, draftedById }: FiledTranslation,
  submitted: SubmittedText,
  request: FileTranslationInput & { readonly by: string },
): void {
  const guard = (field: string, sent: string | null | undefined, current: string): Guard => {
    return { field, sent, ifOmitted: "", current, refusal: { version } };
  };
  const { title, paragraphs, isConformed, by } = request;
  const filedTitle = titleTranslations[languageTag(request.locale)] ?? "";
  if (title != null && normalizeText(title) !== filedTitle)
    requireSeen(guard("expectedTitle", request.expectedTitle, filedTitle));

  const sent =
    "byId" in submitted ? submitted.byId : new Map(filed.map(({ id }, index) => [id, submitted.texts[index]]));
  const changed = filed.filter(
    ({ id, text }) => sent.has(id) && visibleText(sent.get(id) ?? "") !== visibleText(text ?? ""),
  );
  const unsent = filed.filter(({ id, text }) => text !== null && !sent.has(id));
  const whole = guard("expectedText", request.expectedText, joinText(filed.flatMap(({ text }) => text ?? [])));
  const checksUnsent = isConformed && unsent.length > 0;
  if (request.expectedText != null) return changed.length > 0 || checksUnsent ? requireSeen(whole) : undefined;
  if (checksUnsent && draftedById !== null && draftedById !== by) requireSeen(whole);
  if (!paragraphs && changed.some(({ text }) => text !== null)) requireSeen(whole);
  const indexes = new Map(paragraphs?.map(({ paragraphId }, index) => [requireId(paragraphId), index]));
  for (const { id, text } of paragraphs ? changed : []) {
    const index = indexes.get(id)!;
    requireSeen(guard(`paragraphs[${index}].expectedText`, paragraphs![index]!.expectedText, text ?? ""));
  }
}
