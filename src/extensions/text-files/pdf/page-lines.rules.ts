import { cleanText } from "../../../platform/kernel/text.js";
import { GAP } from "../visible-text.rules.js";
import { inReadingOrder, isArabic, withNamedStrokes } from "./arabic.rules.js";
import type { Drawing, Glyph, Rule } from "./drawing.js";
import { withUsualMarks } from "./raised-marks.rules.js";
import { quantile, usual, usualSize } from "./usual.rules.js";

/** An Arabic page is mirrored, so that `left` is always the side on which lines begin. */
export interface Page {
  readonly number: number;
  readonly width: number;
  readonly height: number;
  readonly isRightToLeft: boolean;
  /** From top to bottom. */
  readonly lines: readonly Line[];
  readonly rules: readonly Rule[];
}

export interface Line extends Cell {
  readonly page: number;
  readonly y: number;
  readonly size: number;
  /** The parts between wide gaps. In `text`, a tab stands between them. */
  readonly cells: readonly Cell[];
  readonly firstWordWidth: number;
  readonly secondWord: Omit<Cell, "text"> | undefined;
  readonly isBold: boolean;
  readonly isArtifact: boolean;
  readonly hasHighMark: boolean;
  readonly struck: readonly string[];
}

export interface Cell {
  /** Has `GAP` for struck words, and `RAISED` figures. */
  readonly text: string;
  readonly left: number;
  readonly right: number;
}

/** A glyph, or the space between two. */
interface Piece extends Cell {
  readonly look: "plain" | "raised" | "struck";
}

/** Finds the lines of a page. `wasRightToLeft` is about the page before: footnotes and names can outweigh a few lines. */
export function pageOf(drawing: Drawing, number: number, wasRightToLeft: boolean): Page {
  const { width, height } = drawing;
  const glyphs = withUsualMarks(withAccents(withNamedStrokes(drawing.glyphs)));
  const count = (test: (text: string) => boolean): number => glyphs.filter(({ text }) => test(text)).length;
  const isRightToLeft = count(isArabic) > (wasRightToLeft ? 0.1 : 0.3) * glyphs.length;
  const hasTypedSpaces = count(isSpace) > 0.05 * glyphs.length;
  const mirror = <Span extends Omit<Cell, "text">>(span: Span): Span =>
    isRightToLeft ? { ...span, left: width - span.right, right: width - span.left } : span;
  let columns: number[] = [];
  const lines = rowsOf(glyphs).map((row): Line => {
    const solid = row.filter(({ text }) => !isSpace(text));
    const size = usualSize(solid);
    const y = usual(
      solid,
      (one) => Math.round(one.y * 10) / 10,
      (one) => one.size,
    )!;
    const through = drawing.rules.filter((rule) => y - rule.y > 0.12 * size && y - rule.y < 0.5 * size);
    const drawn = piecesOf(row, { y, size, through, hasTypedSpaces, columns });
    const starts = drawn.flatMap(({ text, right }) => (text === "\t" ? [right] : []));
    if (starts.length !== 1) columns = starts;
    const pieces = inReadingOrder(drawn, isRightToLeft).map(mirror);
    const isBold = solid.every((one) => one.isBold || !/\p{L}/u.test(one.text)) && solid.some((one) => one.isBold);
    const [isArtifact, hasHighMark] = [solid.every((one) => one.isArtifact), solid.some((one) => one.isHighMark)];
    return { ...wordsOf(pieces), page: number, y, size, isBold, isArtifact, hasHighMark };
  });
  return { number, width, height, isRightToLeft, lines, rules: drawing.rules.map(mirror) };
}

const isSpace = (text: string): boolean => text.trim() === "";
const middleOf = ({ left, right }: Omit<Cell, "text">): number => (left + right) / 2;

/** Adds accents and vowel signs to their letter. An Arabic line is drawn from its end, so there they come before it. */
function withAccents(glyphs: readonly Glyph[]): Glyph[] {
  const letters: Glyph[] = [];
  let waiting: Glyph[] = [];
  for (const glyph of glyphs) {
    if (glyph.text === "\ufffd" && glyph.left === glyph.right) continue; // a dot that is drawn apart from its letter
    if (/^ ?\p{M}+$/u.test(glyph.text)) waiting.push(glyph);
    else if (glyph.text === "\u00ad" || !/^\p{Cf}*$/u.test(glyph.text)) {
      for (const mark of waiting) {
        const isOwn = isArabic(mark.text) && isArabic(glyph.text) && Math.abs(mark.left - glyph.left) < glyph.size;
        (isOwn ? glyph : (letters.at(-1) ?? glyph)).text += mark.text.trim();
      }
      if (waiting.length > 0) waiting = [];
      letters.push(glyph);
    }
  }
  return letters;
}

interface Baseline {
  readonly y: number;
  /** Of its smallest letters. */
  size: number;
  weight: number;
  glyphs: Glyph[];
}

/** Glyphs at about one height make a row. The longest baselines come first, so that raised figures join them. */
function rowsOf(glyphs: readonly Glyph[]): Glyph[][] {
  const byHeight = new Map<number, Baseline>();
  for (const glyph of glyphs) {
    const y = Math.round(glyph.y);
    if (!byHeight.has(y)) byHeight.set(y, { y, size: 0, weight: 0, glyphs: [] });
    const baseline = byHeight.get(y)!;
    baseline.glyphs.push(glyph);
    if (isSpace(glyph.text)) continue;
    baseline.size = Math.min(baseline.size || glyph.size, glyph.size);
    baseline.weight += glyph.size;
  }
  const rows: Baseline[] = [];
  for (const baseline of [...byHeight.values()].sort((one, other) => other.weight - one.weight)) {
    const row = rows.find((one) => belongsTo(baseline, one));
    if (row) row.glyphs = row.glyphs.concat(baseline.glyphs);
    else if (baseline.weight > 0) rows.push(baseline);
  }
  rows.sort((one, other) => one.y - other.y);
  return rows.map((row) => row.glyphs.sort((one, other) => middleOf(one) - middleOf(other)));
}

/** Words above each other are never one row, also if large type beside them is as high as both. */
function belongsTo(baseline: Baseline, row: Baseline): boolean {
  const height = (row.y - baseline.y) / row.size;
  if (Math.abs(height) > 0.9) return false;
  const solid = baseline.glyphs.filter(({ text }) => !isSpace(text));
  const isMark = height > 0 && solid.length > 0 && baseline.size < 0.87 * row.size;
  if (Math.abs(height) >= 0.6 && !isMark) return false;
  const isCovered = (x: number): boolean =>
    row.glyphs.some(({ text, left, right }) => left < x && x < right && !isSpace(text));
  const sample = solid.slice(0, 20).map(middleOf);
  return Math.abs(row.y - baseline.y) <= 1 || sample.filter(isCovered).length <= sample.length / 3;
}

interface RowLayout {
  readonly y: number;
  readonly size: number;
  /** The rules at the height of its letters. */
  readonly through: readonly Rule[];
  /** Some programs draw no spaces, and only leave room. */
  readonly hasTypedSpaces: boolean;
  /** Where cells begin in the table above. A full cell leaves almost no gap before the next. */
  readonly columns: readonly number[];
}

function piecesOf(row: readonly Glyph[], { y, size, through, hasTypedSpaces, columns }: RowLayout): Piece[] {
  const pieces: Piece[] = [];
  let space = "";
  for (const glyph of row) {
    const { text, left, right } = glyph;
    const last = pieces.at(-1);
    if (isSpace(text)) space = /[\u00a0\u202f]/.test(text) ? text : " ";
    // A glyph that is drawn twice looks bold.
    if (isSpace(text) || (last?.text === text && left - last.left < 0.25 * (right - left))) continue;
    const isRaised = glyph.size < 0.87 * size && y - glyph.y > 0.15 * size && mayBeRaised(text, last);
    const isStruck = through.some((rule) => rule.left < middleOf(glyph) && middleOf(glyph) < rule.right);
    const look = isStruck ? "struck" : isRaised ? "raised" : "plain";
    if (last && left - last.right > 0.05 * size && columns.some((x) => Math.abs(x - left) < 0.05))
      pieces.push({ text: "\t", left: last.right, right: left, look: "plain" });
    else if (last && left - last.right > (space ? 0.07 : hasTypedSpaces ? 0.19 : 0.15) * Math.max(size, glyph.size))
      pieces.push({ text: space || " ", left: last.right, right: left, look: look === last.look ? look : "plain" });
    pieces.push({ text, left, right, look });
    space = "";
  }
  // In a justified line, all spaces can be wide, except those that do not break.
  const spaces = pieces.flatMap(({ text, left, right }) => (isSpace(text) ? [right - left] : []));
  const wide = Math.max(0.9 * size, Math.min(3 * size, 2 * (quantile(spaces, 0.25) ?? 0)));
  const gaps = spaces.filter((width) => width > wide);
  if (gaps.length > 1 && gaps.every((width) => width < 3 * size && Math.abs(width - gaps[0]!) < 0.05 * size))
    return pieces;
  return pieces.map((one) =>
    isSpace(one.text) && one.right - one.left > wide
      ? { ...one, text: "\t", look: one.look === "struck" ? "struck" : "plain" }
      : one,
  );
}

/** In a masthead, small capitals stand beside large ones. So a capital is raised only after a word. */
function mayBeRaised(text: string, last: Piece | undefined): boolean {
  return /^[\p{Nd}a-zè*†‡,()−–-]$/u.test(text) || (/^[A-Z]$/.test(text) && /\p{Ll}/u.test(last?.text ?? ""));
}

function wordsOf(
  pieces: readonly Piece[],
): Pick<Line, keyof Cell | "cells" | "firstWordWidth" | "secondWord" | "struck"> {
  const cells = [{ text: "", left: Infinity, right: 0 }];
  const struck: string[] = [];
  for (const [index, { text, left, right, look }] of pieces.entries()) {
    const cell = cells.at(-1)!;
    if (text === "\t" && look === "plain") {
      cells.push({ text: "", left: Infinity, right: 0 });
      continue;
    }
    const [isFirst, isLast] = [pieces[index - 1]?.look !== look, pieces[index + 1]?.look !== look];
    if (look === "struck") struck.push(isFirst ? text : struck.pop()! + text);
    if (look === "raised") cell.text += `${isFirst ? "\ufff9" : ""}${text}${isLast ? "\ufffb" : ""}`;
    else cell.text += look === "plain" ? text : GAP;
    [cell.left, cell.right] = [Math.min(cell.left, left), Math.max(cell.right, right)];
  }
  for (const cell of cells) cell.text = cleaned(cell.text);
  const [{ left }, { right }] = [cells[0]!, cells.at(-1)!];
  const [first, second] = pieces.filter(({ text }) => text === " " || text === "\t");
  return {
    text: cells.map(({ text }) => text).join("\t"),
    left,
    right,
    cells,
    firstWordWidth: (first?.left ?? right) - left,
    secondWord: first && { left: first.right, right: second?.left ?? right },
    struck: struck.map(cleaned),
  };
}

/** An optional hyphen that is drawn is a hyphen. Strokes between Arabic letters only fill a justified line. */
function cleaned(text: string): string {
  return cleanText(text.replaceAll("\u00ad", "-")).replace(/(?<=[ء-غف-ْ])ـ+(?=[ء-غف-ي])/gu, "");
}
