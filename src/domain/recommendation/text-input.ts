import { requireOneOf, requireText } from "../../platform/graphql/input.js";
import { refuseInput } from "../refusals.js";
import { ParagraphKind, ParagraphLevel } from "./paragraph.enums.js";
import { isPreambleFirst, joinText, MAX_PARAGRAPHS, type ParagraphContent, splitText } from "./paragraphs.rules.js";
import { structureProblem } from "./structure.rules.js";

export const MAX_TITLE_LENGTH = 300;
/** Maximum length of a submitted text, in characters. Adopted amendments may make it longer. */
export const MAX_TEXT_LENGTH = 300_000;
/** Maximum length of a stored text in any language, in characters. */
export const MAX_STORED_TEXT_LENGTH = 1_000_000;

/** A submitted text: either as one string or as a list of paragraphs. */
export interface TextInput {
  readonly text?: string | null;
  readonly paragraphs?:
    readonly (Omit<ParagraphContent, "level"> & { readonly level?: ParagraphLevel | null })[] | null;
}

/** Returns the paragraphs of a submitted text, ready to be stored. Throws `InvalidInput` if the text is not valid. */
export function requireParagraphs({ text, paragraphs }: TextInput): ParagraphContent[] {
  requireOneOf({ text, paragraphs });
  const contents =
    paragraphs?.map((one) => ({
      kind: one.kind,
      level: one.level ?? ParagraphLevel.PARAGRAPH,
      text: requireParagraphText("paragraphs", one.text),
    })) ??
    splitText(requireText("text", text!, MAX_TEXT_LENGTH)).map((part) => ({
      kind: ParagraphKind.OPERATIVE,
      level: ParagraphLevel.PARAGRAPH,
      text: part,
    }));
  requireWithinLimits(text == null ? "paragraphs" : "text", contents);
  return contents;
}

/** Returns the text of one paragraph, ready to be stored. Throws `InvalidInput` if the text is not valid. */
export function requireParagraphText(field: string, value: string): string {
  const text = requireText(field, value, MAX_TEXT_LENGTH);
  if (splitText(text).length > 1)
    refuseInput("VALUE_INVALID", field, "A paragraph cannot contain a blank line. Send each paragraph separately.");
  return text;
}

function requireWithinLimits(field: string, paragraphs: readonly ParagraphContent[]): void {
  if (paragraphs.length === 0) refuseInput("VALUE_MISSING", field, "The text is empty.");
  if (paragraphs.length > MAX_PARAGRAPHS)
    refuseInput("VALUE_TOO_LONG", field, `The text has more than ${MAX_PARAGRAPHS} paragraphs.`);
  const whole = joinText(paragraphs.map(({ text }) => text));
  if (whole.length > MAX_TEXT_LENGTH && [...whole].length > MAX_TEXT_LENGTH)
    refuseInput("VALUE_TOO_LONG", field, `The text is longer than ${MAX_TEXT_LENGTH} characters.`);
  if (!isPreambleFirst(paragraphs))
    refuseInput("PARAGRAPH_ORDER", field, "Preambular paragraphs must come before the operative ones.");
  const problem = structureProblem(paragraphs);
  if (problem !== null) refuseInput("PARAGRAPH_ORDER", field, problem);
}
