import { createHash } from "node:crypto";
import { canonicalJson } from "../../platform/kernel/json.js";
import { normalizeText } from "../../platform/kernel/text.js";
import { pairTexts } from "./pair-texts.rules.js";
import { ParagraphKind, ParagraphLevel } from "./paragraphs/paragraph.enums.js";
import { comparePlaces, type Place } from "./place.rules.js";
import type { Structured } from "./structure.rules.js";

export const MAX_PARAGRAPHS = 1_000;
/** Maximum length of a submitted text, in characters. Adopted amendments may make it longer. */
export const MAX_TEXT_LENGTH = 300_000;

/** The content of a paragraph in the original language. */
export interface ParagraphContent extends Structured {
  readonly text: string;
}

/** A paragraph of a version, with its lasting id. */
export interface Paragraph extends ParagraphContent {
  readonly id: string;
  readonly place: Place;
  /** Set if this stands for the title, which amendments change like a paragraph. */
  readonly isTitle?: true;
}

/** Splits a text into paragraphs, which are separated by blank lines. */
export function splitText(text: string): string[] {
  return text
    .split(/\n\s*\n/)
    .map((part) => part.trim())
    .filter((part) => part !== "");
}

export function joinText(texts: readonly string[]): string {
  return texts.join("\n\n");
}

/** Returns the paragraphs in the order of the text: the preambular ones first, and each kind sorted by place. */
export function sortParagraphs<Row extends { readonly kind: ParagraphKind; readonly place: Place }>(
  paragraphs: readonly Row[],
): Row[] {
  return paragraphs.toSorted((one, other) => rank(one) - rank(other) || comparePlaces(one.place, other.place));
}

const rank = ({ kind }: { readonly kind: ParagraphKind }): number => (kind === ParagraphKind.PREAMBULAR ? 0 : 1);

/** Whether all preambular paragraphs come before the operative ones. */
export function isPreambleFirst(paragraphs: readonly Structured[]): boolean {
  return paragraphs.every((one, index) => index === 0 || rank(paragraphs[index - 1]!) <= rank(one));
}

/** Returns the paragraphs of a first version, with new ids and places. */
export function newParagraphs(contents: readonly ParagraphContent[], makeId: () => string): Paragraph[] {
  return contents.map(({ kind, level, text }, index) => ({ id: makeId(), kind, level, text, place: [index + 1] }));
}

/**
 * Returns the paragraphs of a revised text. Unchanged paragraphs keep their ids. The others are compared with the
 * remaining old paragraphs by common words, and the most similar pairs keep the old id. All others get new ids.
 */
export function matchParagraphs(
  before: readonly Paragraph[],
  contents: readonly ParagraphContent[],
  makeId: () => string,
): Paragraph[] {
  const earlier = new Map<number, Paragraph | undefined>();
  for (const kind of Object.values(ParagraphKind)) {
    const old = before.filter((one) => one.kind === kind);
    const now = [...contents.entries()].filter(([, one]) => one.kind === kind);
    const pairs = pairTexts(
      old.map(({ text }) => text),
      now.map(([, { text }]) => text),
    );
    for (const [nth, [index]] of now.entries()) earlier.set(index, old[pairs[nth] ?? -1]);
  }
  return contents.map(({ kind, level, text }, index) => {
    const old = earlier.get(index);
    // A paragraph that only the cleaning of input has changed stays as it is stored, and so keeps its translations.
    const isUnchanged = old !== undefined && normalizeText(old.text) === text;
    return { id: old?.id ?? makeId(), kind, level, text: isUnchanged ? old.text : text, place: [index + 1] };
  });
}

/** Returns the hexadecimal SHA-256 hash of [{kind, level, text}] in canonical JSON, with the paragraphs in order. */
export function paragraphsHash(paragraphs: readonly ParagraphContent[]): string {
  return sha256(paragraphs.map(hashedContent));
}

/** Leaves out the level of an ordinary paragraph, so that the hashes of texts without levels stay valid. */
function hashedContent({ kind, level, text }: ParagraphContent): Readonly<Record<string, string>> {
  return level === ParagraphLevel.PARAGRAPH ? { kind, text } : { kind, level, text };
}

/**
 * Returns the hexadecimal SHA-256 hash of a text in all languages: [{locale, text}] in canonical JSON, sorted by
 * locale.
 */
export function textsHash(texts: readonly { readonly locale: string; readonly text: string }[]): string {
  const sorted = texts.toSorted((one, other) => (one.locale < other.locale ? -1 : 1));
  return sha256(sorted.map(({ locale, text }) => ({ locale, text })));
}

function sha256(value: Parameters<typeof canonicalJson>[0]): string {
  return createHash("sha256").update(canonicalJson(value)).digest("hex");
}
