import type { Glyph } from "./drawing.js";

const ARABIC = /[\u0621-\u065f\u066e-\u06d3\u061b\u061f\ufb50-\ufdff\ufe70-\ufefc]/u;
const MIRRORED = "()[]{}«»";

export const isArabic = (text: string): boolean => ARABIC.test(text);

/**
 * Brings the pieces of a line from their order on the page, left to right, into the order of reading. Figures and Latin
 * words run from left to right also in an Arabic line.
 */
export function inReadingOrder<Piece extends { readonly text: string }>(
  pieces: readonly Piece[],
  isRightToLeft: boolean,
): Piece[] {
  const ordered = isRightToLeft ? pieces.toReversed() : [...pieces];
  if (!isRightToLeft && !pieces.some(({ text }) => isArabic(text))) return ordered;
  // Reversed, the figures that follow a Latin word stand before it.
  const opposite = isRightToLeft ? /[1L](?:[1L,_]|(?<!_)B(?!_))*L1*|L1*|1+(?:,1+)*/g : /A(?:[A,_]*A)?/g;
  for (const { 0: run, index } of ordered.map(classOf).join("").matchAll(opposite))
    ordered.slice(index, index + run.length).forEach((piece, at) => (ordered[index + run.length - 1 - at] = piece));
  return ordered;
}

/** "A" for Arabic and "L" for other letters, "1" for digits, "B" for brackets, and "," for what can stand within a figure. */
function classOf({ text }: { readonly text: string }): string {
  if (isArabic(text)) return "A";
  if (/\p{L}/u.test(text)) return "L";
  if (/\p{Nd}/u.test(text)) return "1";
  if (/^[.,/:٫٬]$/.test(text)) return ",";
  if (/^[()[\]]$/.test(text)) return "B";
  return /^[\t،]$/.test(text) ? "|" : "_";
}

/**
 * Finds the stroke that stretches the words of justified lines. LibreOffice does not name it, so it comes as any sign.
 * Unlike a true sign, it always stands between two letters that are joined.
 */
export function withNamedStrokes(glyphs: readonly Glyph[]): readonly Glyph[] {
  if (!glyphs.some(({ text }) => isArabic(text))) return glyphs;
  const kinds = glyphs.map(({ text, mayBeFiller }) => {
    if (!isArabic(text)) return mayBeFiller ? "?" : " ";
    return /[ئبت-خس-هي\p{M}]$/u.test(text) ? "J" : "A";
  });
  const between = new Set<Glyph>();
  for (const { 0: run, index } of kinds.join("").matchAll(/(?<=[AJ])\?+(?=J)/g))
    for (const glyph of glyphs.slice(index, index + run.length)) between.add(glyph);
  const votes = new Map<string, number>();
  for (const glyph of glyphs)
    if (glyph.mayBeFiller) votes.set(glyph.text, (votes.get(glyph.text) ?? 0) + (between.has(glyph) ? 1 : -3));
  return glyphs.map((glyph) => (between.has(glyph) && votes.get(glyph.text)! > 0 ? { ...glyph, text: "ـ" } : glyph));
}

/** Some programs name a bracket in an Arabic line by its shape, and others by its meaning. */
export function hasMirroredBrackets(text: string): boolean {
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0;
  return count(/(?<!\S)[)\]»]\S|\S[([«](?!\S)/gu) > count(/(?<!\S)[([«]\S|\S[)\]»](?!\S)/gu);
}

/** Leaves those within a Latin symbol, such as GC(68)/RES/14. */
export function mirrorBrackets(text: string): string {
  return text.replace(/(?<![\w/])[()[\]{}«»]|[()[\]{}«»](?![\w/])/g, (one) => MIRRORED[MIRRORED.indexOf(one) ^ 1]!);
}

/**
 * Whether too many words cannot be Arabic: with a final letter in their middle, two alefs or three equal letters in a
 * row, or a foreign sign. Fonts give such words when they name ligatures and stretched letters wrongly. A Latin name
 * that touches a word is no such sign.
 */
export function isGarbledArabic(text: string): boolean {
  const plain = text.replace(/\p{M}/gu, "").replace(/\p{Script=Latin}[\p{Script=Latin}\d./-]+/gu, " ");
  const words = (plain.match(/(?:[\p{L}\ufffd]|(?<=[ء-ي])[!#-&*+0-9;-@\\^-`{-~](?=[ء-ي]))+/gu) ?? []).filter(isArabic);
  const impossible = /[ةى][ا-ي]|ا[اأإآ]|([ا-غف-كم-ي])\1\1|\ufffd|[ء-ي]{2}[^\u0600-\u06ff]|[^\u0600-\u06ff][ء-ي]/u;
  const count = (pattern: RegExp): number => words.filter((word) => pattern.test(word)).length;
  return (
    words.length >= 10 && (count(impossible) > Math.max(1, 0.01 * words.length) || count(/^.$/u) > 0.3 * words.length)
  );
}
