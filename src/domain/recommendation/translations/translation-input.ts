import { requireId, requireOneOf } from "../../../platform/graphql/input.js";
import { visibleText } from "../../../platform/kernel/text.js";
import { refuseInput } from "../../refusals.js";
import { joinText } from "../paragraphs.rules.js";
import { readTranslation, withoutTypedNumbers } from "../reading/read-paragraphs.rules.js";
import type { Structured } from "../structure.rules.js";
import { requireParagraphText, requirePastedText } from "../text-input.js";
import type { FileTranslationInput } from "./translation.inputs.js";

/** A paragraph and its stored translation; null if it has none yet. */
export interface FiledParagraph extends Structured {
  readonly id: string;
  readonly text: string | null;
}

export type TypedText = { readonly text: string } | { readonly byId: ReadonlyMap<string, string> };
/** A translation without typed numbers: all paragraphs in order, or some paragraphs by id. */
export type SubmittedText = { readonly texts: readonly string[] } | { readonly byId: ReadonlyMap<string, string> };

/** Returns the translation as the client sent it. Throws `InvalidInput` if it is not valid. */
export function requireTypedText({ text, paragraphs }: FileTranslationInput): TypedText {
  requireOneOf({ text, paragraphs });
  if (text != null) {
    requirePastedText(text);
    return { text };
  }
  const byId = paragraphs!.map(
    (one) => [requireId(one.paragraphId), requireParagraphText("paragraphs", one.text)] as const,
  );
  return { byId: new Map(byId) };
}

export function readSubmittedText(typed: TypedText, filed: readonly FiledParagraph[]): SubmittedText {
  if ("text" in typed) return { texts: readTranslation(typed.text, filed) };
  const texts = withoutTypedNumbers(
    filed.map(({ id }) => typed.byId.get(id) ?? ""),
    filed,
  );
  const byId = new Map(typed.byId);
  for (const [index, { id }] of filed.entries()) if (byId.has(id)) byId.set(id, texts[index]!);
  return { byId };
}

/**
 * Combines the stored translation with the submitted one and returns all paragraphs of the version. Throws
 * `InvalidInput` if a paragraph is missing or does not belong to the version.
 */
export function completeParagraphs(
  filed: readonly FiledParagraph[],
  submitted: SubmittedText,
): { id: string; text: string }[] {
  if ("texts" in submitted) {
    const { texts } = submitted;
    if (texts.length !== filed.length)
      refuseInput(
        "PARAGRAPHS_DIFFER",
        "text",
        `The text has ${texts.length} paragraphs, but the version has ${filed.length}. Separate them by blank lines.`,
      );
    return filed.map(({ id }, index) => ({ id, text: texts[index]! }));
  }
  const ids = new Set(filed.map(({ id }) => id));
  for (const id of submitted.byId.keys())
    if (!ids.has(id))
      refuseInput("VALUE_UNKNOWN", "paragraphs", "A paragraphId does not belong to the current version.");
  return filed.map(({ id, text }, index) => {
    const translation = submitted.byId.get(id) ?? text;
    if (translation === null)
      return refuseInput(
        "VALUE_MISSING",
        "paragraphs",
        `Paragraph ${index + 1} of ${filed.length} has no translation yet. Send it, too.`,
      );
    return { id, text: translation };
  });
}

/** Whether a reader sees no difference between the filed translation and the submitted one. */
export function isSameText(filed: readonly FiledParagraph[], submitted: SubmittedText): boolean {
  if ("texts" in submitted)
    return visibleText(joinText(filed.map(({ text }) => text ?? ""))) === visibleText(joinText(submitted.texts));
  const texts = new Map(filed.map(({ id, text }) => [id, visibleText(text ?? "")]));
  return [...submitted.byId].every(([id, text]) => texts.get(id) === visibleText(text));
}
