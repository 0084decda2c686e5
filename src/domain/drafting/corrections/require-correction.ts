import { requireOneOf, requireText } from "../../../platform/graphql/input.js";
import { QUOTAS } from "../../quotas.rules.js";
import type { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { MAX_AMENDED_CHARACTERS } from "../../recommendation/amendments/adoption/apply-amendment.rules.js";
import { type AmendmentChange, changesOf } from "../../recommendation/amendments/change.rules.js";
import { withoutTitle } from "../../recommendation/amendments/title.rules.js";
import { keepTypography } from "../../recommendation/amendments/word-edits.rules.js";
import type { ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import { MAX_TEXT_LENGTH, type Paragraph } from "../../recommendation/paragraphs.rules.js";
import { readWording } from "../../recommendation/reading/read-text.rules.js";
import { structureProblem } from "../../recommendation/structure.rules.js";
import { MAX_TITLE_LENGTH } from "../../recommendation/text-input.js";
import { refuseInput, refuseState } from "../../refusals.js";
import type { CorrectTextInput } from "./editorial-correction.inputs.js";
import { quotedWords } from "./editorial-correction.rules.js";
import { outcomesOfCorrection, paragraphsAfter, type Step } from "./write-correction.js";

/** A type and no interface, so that it counts as JSON. For the title, `paragraphId` is null and `text` has its words. */
export type RequestedCorrection = {
  readonly paragraphId: string | null;
  readonly text: string | null;
  readonly level: ParagraphLevel | null;
};

/** Validates the input, apart from the text of the recommendation. */
export function requireRequest({ title, paragraphId, text, level = null }: CorrectTextInput): RequestedCorrection {
  requireOneOf({ title, paragraphId });
  if (title != null) {
    if (text != null || level !== null) refuseInput("VALUES_CONFLICT", "title", "A title takes no text and no level.");
    return { paragraphId: null, text: requireText("title", title, MAX_TITLE_LENGTH), level };
  }
  if (text == null && level === null) refuseInput("VALUE_MISSING", "text", "Send text, level or both.");
  const words = text == null ? null : requireText("text", text, MAX_TEXT_LENGTH);
  return { paragraphId: paragraphId!.toLowerCase(), text: words, level };
}

/** Checks a correction against the text with its title, and against the open amendments. */
export function requireCorrection(
  paragraphs: readonly Paragraph[],
  pending: readonly Amendment[],
  { paragraphId, text, level }: RequestedCorrection,
): Step {
  const before =
    paragraphs.find(({ id, isTitle }) => (isTitle ? paragraphId === null : id === paragraphId)) ??
    refuseInput("VALUE_UNKNOWN", "paragraphId", "The current version has no paragraph with this id.");
  const words = text === null ? before.text : requireWords(before, text);
  const step = { paragraphs, before, after: { ...before, text: words, level: level ?? before.level } };
  if (words === before.text && step.after.level === before.level)
    refuseInput("NO_CORRECTION", before.isTitle ? "title" : "text", "The text already reads so.");
  const body = withoutTitle(paragraphsAfter(step));
  // An earlier deletion may have left a flaw, which a correction of another paragraph need not mend.
  const problem = structureProblem(body);
  if (problem !== null && structureProblem(withoutTitle(paragraphs)) === null)
    refuseInput("LEVEL_DOES_NOT_FIT", "level", `With this correction, the levels do not fit. ${problem}`);
  if (words.length > before.text.length && body.reduce((sum, one) => sum + one.text.length, 0) > MAX_AMENDED_CHARACTERS)
    refuseInput("VALUE_TOO_LONG", "text", `The text would have more than ${MAX_AMENDED_CHARACTERS} characters.`);
  requireNotProposed(step, pending);
  return step;
}

function requireWords(before: Paragraph, sent: string): string {
  const field = before.isTitle ? "title" : "text";
  const parts = before.isTitle ? [sent] : readWording(sent, [before.text]).map(({ text }) => text);
  if (parts.length === 0) refuseInput("VALUE_MISSING", field, "The text is empty.");
  if (parts.length > 1)
    refuseInput("NOT_EDITORIAL", field, "A correction cannot add a paragraph. Make it a proposal of the chair.");
  // Spaces and quotation marks that a keyboard lacks are kept, unless they are all that is being corrected.
  const kept = keepTypography(before.text, parts[0]!);
  const text = kept === before.text ? parts[0]! : kept;
  const { formerWords, words } = quotedWords(before.text, text);
  if (Math.max([...formerWords].length, [...words].length) > QUOTAS.correctedCharacters)
    refuseInput(
      "NOT_EDITORIAL",
      field,
      `A correction can change ${QUOTAS.correctedCharacters} characters. Make it a proposal of the chair.`,
    );
  return text;
}

/** The chair does not take over what a delegation has proposed. Besides, an undo could not bring a lapsed amendment back. */
function requireNotProposed(step: Step, pending: readonly Amendment[]): void {
  const outcomes = outcomesOfCorrection(step, pending);
  const corrections = (changes: readonly AmendmentChange[]): number =>
    changes.reduce((sum, { edits, lost }) => sum + (lost ? 0 : (edits?.length ?? 1)), 0);
  const same = pending.filter((one) => {
    const changes = outcomes.get(one.number)?.changes;
    return changes === null || (changes !== undefined && corrections(changes) < corrections(changesOf(one)));
  });
  if (same.length > 0)
    refuseState("ALREADY_PROPOSED", same[0]!.state, "An open amendment changes these words. Decide on it first.", same);
}
