import { InvalidInput } from "../../platform/graphql/domain-errors.js";
import { requireOneOf, requireText } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { refuseInput } from "../refusals.js";
import {
  isPreambleFirst,
  joinText,
  MAX_PARAGRAPHS,
  MAX_TEXT_LENGTH,
  type ParagraphContent,
  splitText,
} from "./paragraphs.rules.js";
import { type GivenParagraph, readParagraphs } from "./reading/read-paragraphs.rules.js";
import { type Correction, type Note, type Reading, type ReadingOptions, readText } from "./reading/read-text.rules.js";
import { structureProblem } from "./structure.rules.js";

export const MAX_TITLE_LENGTH = 300;
/** Maximum length of a stored text in any language, in characters. */
export const MAX_STORED_TEXT_LENGTH = 1_000_000;

/** Reading takes time for each line. The longest text has 12,000 lines in the narrowest column of a PDF. */
const MAX_LINES = 20_000;

/** A submitted text: either as one string or as a list of paragraphs. */
export interface TextInput {
  readonly text?: string | null;
  readonly corrections?: readonly Correction[] | null;
  readonly paragraphs?: readonly GivenParagraph[] | null;
}

/**
 * Returns the paragraphs of a submitted text, ready to be stored, and what its author should check. Throws `InvalidInput` if the
 * text is not valid.
 */
export function requireParagraphs(
  { text, corrections, paragraphs }: TextInput,
  options: Omit<ReadingOptions, "corrections">,
): { readonly paragraphs: ParagraphContent[]; readonly notes: Note[] } {
  requireOneOf({ text, paragraphs });
  if (text != null) return requireReading(text, { ...options, corrections: corrections ?? [] });
  if (corrections != null) refuseInput("VALUES_CONFLICT", "corrections", "Send corrections only with text.");
  requireFewParagraphs("paragraphs", paragraphs!.length);
  const contents = readParagraphs(
    paragraphs!.map((one) => ({ ...one, text: requireParagraphText("paragraphs", one.text) })),
  );
  requireWithinLimits("paragraphs", contents);
  return { paragraphs: contents, notes: [] };
}

/** Reads the field `text`. Throws `InvalidInput` if it is not valid. */
export function requireReading(text: string, options: ReadingOptions): Reading {
  requirePastedText(text);
  if ((options.corrections?.length ?? 0) > MAX_PARAGRAPHS)
    refuseInput("VALUE_OUT_OF_RANGE", "corrections", `Send at most ${MAX_PARAGRAPHS} corrections.`);
  const reading = readText(text, { ...options, checkCount: (count) => requireFewParagraphs("text", count) });
  requireWithinLimits("text", reading.paragraphs);
  return reading;
}

/** Throws `InvalidInput` if the field `text` cannot be read, because of its size or of a character. */
export function requirePastedText(text: string): void {
  const lines = requireText("text", text, MAX_TEXT_LENGTH).split("\n");
  if (lines.filter((line) => line.trim() !== "").length > MAX_LINES)
    refuseInput("VALUE_TOO_LONG", "text", `The text has more than ${MAX_LINES} lines.`);
}

/** Returns the text of one paragraph, ready to be stored. Throws `InvalidInput` if the text is not valid. */
export function requireParagraphText(field: string, value: string): string {
  const text = requireText(field, value, MAX_TEXT_LENGTH);
  if (splitText(text).length > 1)
    refuseInput("VALUE_INVALID", field, "A paragraph cannot contain a blank line. Send each paragraph separately.");
  return text;
}

export function requireWithinLimits(field: string, paragraphs: readonly ParagraphContent[]): void {
  if (paragraphs.length === 0) refuseInput("VALUE_MISSING", field, "The text is empty.");
  requireFewParagraphs(field, paragraphs.length);
  const whole = joinText(paragraphs.map(({ text }) => text));
  if (whole.length > MAX_TEXT_LENGTH && [...whole].length > MAX_TEXT_LENGTH) refuseTooLong(field, MAX_TEXT_LENGTH);
  if (!isPreambleFirst(paragraphs))
    refuseInput("PARAGRAPH_ORDER", field, "Preambular paragraphs must come before the operative ones.");
  const problem = structureProblem(paragraphs);
  if (problem !== null) refuseInput("PARAGRAPH_ORDER", field, problem);
}

export function refuseTooLong(field: string, limit: number): never {
  return refuse(
    new InvalidInput("VALUE_TOO_LONG", field, `The text is longer than ${limit} characters.`, {
      characterLimit: limit,
    }),
  );
}

function requireFewParagraphs(field: string, count: number): void {
  if (count <= MAX_PARAGRAPHS) return;
  const message = `The text has more than ${MAX_PARAGRAPHS} paragraphs.`;
  refuse(new InvalidInput("VALUE_TOO_LONG", field, message, { paragraphLimit: MAX_PARAGRAPHS }));
}
