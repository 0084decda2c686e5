import type { Drawing } from "./drawing.js";
import { OPS } from "unpdf/pdfjs";

export type Matrix = readonly [a: number, b: number, c: number, d: number, x: number, y: number];

export interface Font {
  readonly name?: string;
  readonly fontMatrix?: Matrix;
}

/** A number between glyphs moves the next one back, in thousandths of the size. */
type Shown =
  | number
  | { readonly unicode: string; readonly originalCharCode: number; readonly width: number; readonly isSpace: boolean };

const IDENTITY: Matrix = [1, 0, 0, 1, 0, 0];
const INVISIBLE_MODE = 3;
const MAX_RULE_HEIGHT = 2;
const INITIAL = {
  matrix: IDENTITY,
  font: {} as Font,
  size: 1,
  letterSpace: 0,
  wordSpace: 0,
  scale: 100,
  leading: 0,
  rise: 0,
  mode: 0,
};
const SETTINGS = new Map<number, Exclude<keyof typeof INITIAL, "matrix" | "font">>([
  [OPS.setCharSpacing, "letterSpace"],
  [OPS.setWordSpacing, "wordSpace"],
  [OPS.setHScale, "scale"],
  [OPS.setLeading, "leading"],
  [OPS.setTextRise, "rise"],
  [OPS.setTextRenderingMode, "mode"],
]);

/**
 * Follows the operators of a page to find the place of each glyph (ISO 32000, 9.4). The text that PDF.js extracts itself
 * has guessed spaces, reversed Arabic ligatures, and no lines through struck words.
 */
export class PagePainter {
  private state: typeof INITIAL;
  private readonly saved: (typeof INITIAL)[] = [];
  private readonly tags: string[] = [];
  private line = IDENTITY;
  /** How far the glyphs have come from the start of `line`. */
  private advance = 0;
  private isTurned = false;
  private lastFont: Font | undefined;

  constructor(
    private readonly drawing: Drawing,
    toPage: Matrix,
    private readonly fonts: ReadonlyMap<string, Font>,
  ) {
    this.state = { ...INITIAL, matrix: toPage };
  }

  apply(operator: number, [first, second, third]: readonly unknown[]): void {
    const { state } = this;
    switch (operator) {
      case OPS.save:
      case OPS.paintFormXObjectBegin:
        this.saved.push({ ...state });
        return first ? this.transform(first as Matrix) : undefined;
      case OPS.restore:
      case OPS.paintFormXObjectEnd:
        return void (this.state = this.saved.pop() ?? state);
      case OPS.beginText:
      case OPS.setTextMatrix:
        this.line = (first as Matrix | undefined) ?? IDENTITY;
        return this.move(0, 0);
      case OPS.setLeadingMoveText:
        state.leading = -(second as number);
        return this.move(first as number, second as number);
      case OPS.moveText:
        return this.move(first as number, second as number);
      case OPS.nextLine:
        return this.move(0, -state.leading);
      case OPS.setFont:
        state.size = second as number;
        return void (state.font = this.fonts.get(first as string) ?? {});
      case OPS.showText:
        return this.show(first as Shown[]);
      case OPS.constructPath:
        return first !== OPS.endPath && third ? this.addRule(third as number[]) : undefined;
      case OPS.beginMarkedContent:
      case OPS.beginMarkedContentProps:
        return void this.tags.push((first as { name?: string } | null)?.name ?? (first as string));
      case OPS.endMarkedContent:
        return void this.tags.pop();
      default:
        if (SETTINGS.has(operator)) state[SETTINGS.get(operator)!] = first as number;
    }
  }

  transform(matrix: Matrix): void {
    this.state.matrix = multiply(this.state.matrix, matrix);
  }

  /** Notes a path by two corners of the box around it, if it is a thin line. */
  addRule([x1, y1, x2, y2]: readonly number[]): void {
    const [[from, top], [to, bottom]] = [place(this.state.matrix, x1!, y1!), place(this.state.matrix, x2!, y2!)];
    if (Math.abs(top - bottom) <= MAX_RULE_HEIGHT && Math.abs(to - from) > MAX_RULE_HEIGHT)
      this.drawing.rules.push({ left: Math.min(from, to), right: Math.max(from, to), y: (top + bottom) / 2 });
  }

  private move(x: number, y: number): void {
    this.line = multiply(this.line, [1, 0, 0, 1, x, y]);
    this.advance = 0;
  }

  private show(shown: readonly Shown[]): void {
    const { font, size: fontSize, letterSpace, wordSpace, scale, rise, mode } = this.state;
    const { glyphs, turned, width, height } = this.drawing;
    const matrix = multiply(this.state.matrix, this.line);
    const size = Math.abs(fontSize * matrix[3]);
    const isTurned = Math.abs(matrix[1]) > 0.1 * matrix[0] * Math.sign(fontSize);
    if (isTurned && !this.isTurned) turned.push("");
    this.isTurned = isTurned;
    const isBold = /bold|black|heavy/i.test(font.name ?? "");
    const [isArtifact, isInvisible] = [this.tags.includes("Artifact"), mode === INVISIBLE_MODE];
    const mayBeFiller =
      font === this.lastFont &&
      shown.every((one) => typeof one === "number" || one.unicode.charCodeAt(0) === one.originalCharCode);
    this.lastFont = font;
    for (const one of shown) {
      if (typeof one === "number") {
        this.advance -= (one / 1_000) * fontSize * (scale / 100);
        continue;
      }
      const own = one.width * (font.fontMatrix?.[0] ?? 0.001) * fontSize;
      const [left, y] = place(matrix, this.advance, rise);
      // Some programs make the space between words or cells with a wide space between letters.
      const right = left + (own + Math.min(Math.max(letterSpace, 0), 0.1 * fontSize)) * (scale / 100) * matrix[0];
      this.advance += (own + letterSpace + (one.isSpace ? wordSpace : 0)) * (scale / 100);
      const text = one.unicode.replace(/\t/g, " ").replace(/[\p{Cc}\p{Cs}\ue000-\uefff\ufff9-\uffff]/gu, "\ufffd");
      if (isTurned) turned[turned.length - 1] += text;
      else if (right >= 0 && left <= width && y >= 0 && y <= height + size && size > 0)
        glyphs.push({ text, left, right, y, size, isBold, mayBeFiller, isArtifact, isInvisible });
    }
  }
}

function place(matrix: Matrix, x: number, y: number): [number, number] {
  return [matrix[0] * x + matrix[2] * y + matrix[4], matrix[1] * x + matrix[3] * y + matrix[5]];
}

function multiply(outer: Matrix, [a, b, c, d, x, y]: Matrix): Matrix {
  const linear: Matrix = [outer[0], outer[1], outer[2], outer[3], 0, 0];
  return [...place(linear, a, b), ...place(linear, c, d), ...place(outer, x, y)];
}
