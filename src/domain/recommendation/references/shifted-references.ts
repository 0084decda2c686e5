import type { Context } from "../../../platform/graphql/context.js";
import { refuseState } from "../../refusals.js";
import { paragraphNumbers } from "../numbering.rules.js";
import type { Paragraph } from "../paragraphs.rules.js";
import type { Recommendation } from "../recommendation.entity.js";
import { readOriginal } from "../versions/read-original.js";
import type { RecommendationVersion } from "../versions/recommendation-version.entity.js";
import type { ShiftedReferenceObject } from "./reference.types.js";
import {
  bindingsOf,
  carryReferences,
  type CitedTargets,
  type CitingText,
  type MeantTarget,
  rewritten,
  type ShiftedReference,
  shiftedReferences,
} from "./references.rules.js";

/** Searching a text for references counts as this many rows. */
export const REFERENCE_ROWS = 50;
const PHRASE_MARGIN = 40;

/** Returns the references of a version that the chair has yet to correct. */
export async function shiftedIn(context: Context, version: RecommendationVersion): Promise<ShiftedReferenceObject[]> {
  if (!version.meantTargets) return [];
  const paragraphs = await readOriginal(context, version);
  return toObjects(shiftedReferences(citingText(version, paragraphs)), paragraphs);
}

/** Returns the references that a change of a version would shift or break. */
export async function shiftedBy(
  context: Context,
  version: RecommendationVersion,
  change: (paragraphs: readonly Paragraph[]) => readonly Paragraph[],
  cited: CitedTargets | null = null,
): Promise<ShiftedReferenceObject[]> {
  const before = citingText(version, await readOriginal(context, version));
  const paragraphs = change(before.paragraphs);
  const meant = carryReferences(bindingsOf(before), paragraphs, before.locale, cited ?? {});
  const keyOf = ({ paragraphId, targetId, ordinals }: ShiftedReference): string =>
    [paragraphId, targetId, ordinals].join();
  const known = new Set(shiftedReferences(before).map(keyOf));
  const shifted = shiftedReferences({ ...before, paragraphs, meant }).filter((one) => !known.has(keyOf(one)));
  return toObjects(shifted, before.paragraphs);
}

/** A text must not be adopted while one of its numbers leads to another paragraph than it meant, or to none. */
export function requireNoShiftedReference(recommendation: Recommendation, text: CitingText): void {
  const [first, ...others] = text.meant.length > 0 ? toObjects(shiftedReferences(text), text.paragraphs) : [];
  if (!first) return;
  const more = others.length > 0 ? `, and so do ${others.length} more` : "";
  const message = `The reference in “${first.phrase}” no longer leads to the paragraph that it meant${more}. Correct or keep each of currentVersion.shiftedReferences with correctReferences.`;
  refuseState("REFERENCES_PENDING", recommendation, message);
}

export function citingText(version: RecommendationVersion, paragraphs: readonly Paragraph[]): CitingText {
  return { paragraphs, locale: version.originalLocale, meant: version.meantTargets ?? [] };
}

export function referenceIdOf({ paragraphId, index }: MeantTarget): string {
  return `${paragraphId}:${index}`;
}

/** `shown` is the text that the reader has in front of them. */
function toObjects(shifted: readonly ShiftedReference[], shown: readonly Paragraph[]): ShiftedReferenceObject[] {
  const numbers = new Map(paragraphNumbers(shown).map((number, index) => [shown[index]!.id, number]));
  return shifted.map((one) => {
    const { paragraphId, paragraph, reference, ordinals } = one;
    return {
      referenceId: referenceIdOf(one),
      paragraphId,
      paragraphNumber: numbers.get(paragraphId) ?? null,
      phrase: phraseAround(paragraph.text, reference.start, reference.end),
      cited: paragraph.text.slice(reference.start, reference.end),
      corrected: ordinals && rewritten(paragraph.text, reference, ordinals),
    };
  });
}

function phraseAround(text: string, start: number, end: number): string {
  const before = text.slice(Math.max(0, start - PHRASE_MARGIN), start);
  const after = text.slice(end, end + PHRASE_MARGIN);
  const head = start > PHRASE_MARGIN ? before.replace(/^\S*/u, "…") : before;
  const tail = end + PHRASE_MARGIN < text.length ? after.replace(/\S*$/u, "…") : after;
  return head + text.slice(start, end) + tail;
}
