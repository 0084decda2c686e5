import { ParagraphLevel } from "../paragraph.enums.js";
import { depthOf } from "../structure.rules.js";
import type { Block } from "./block-text.rules.js";
import { dividedWord, spellingsOf } from "./hyphens.rules.js";
import { typedLevels } from "./levels.rules.js";
import { hasBullet, isRow, type Line, pageMarksOf, widthOf } from "./lines.rules.js";
import {
  announcesReference,
  endingOf,
  isTitle,
  opensOperative,
  opensParagraph,
  startsInLowerCase,
} from "./phrases.rules.js";
import { levelsOf, type TypedNumber } from "./typed-number.rules.js";

/** The paragraph that the next line may continue, and its last line so far. */
interface OpenBlock {
  readonly block: Block;
  last: Line;
}

/** What a line does to the paragraph before it: it starts the next one, is a line of its own in it, or continues its last line. */
type Step = "start" | "line" | "join";

/**
 * Finds the paragraphs in the lines of a text. A page mark within a paragraph comes after that paragraph. `otherTexts`
 * show how divided words are spelled.
 */
export function blocksOf(lines: readonly Line[], otherTexts: readonly string[] = []): Block[] {
  const found = new BlockFinder(lines, otherTexts).find();
  const levels = typedLevels(found);
  const blocks: Block[] = [];
  // Between sub-paragraphs, a page mark would take the later ones from their paragraph.
  let marks: Block[] = [];
  for (const [index, block] of found.entries()) {
    if (block.isPageMark) marks.push(block);
    else if (depthOf(levels[index] ?? ParagraphLevel.PARAGRAPH) > 1) blocks.push(block);
    else {
      for (const one of [...marks, block]) blocks.push(one);
      marks = [];
    }
  }
  return [...blocks, ...marks];
}

class BlockFinder {
  private readonly width: number | null;
  private readonly pageMarks: ReadonlySet<Line>;
  private readonly spellings: ReadonlySet<string>;
  /** Whether the author ends paragraphs with a single line break rather than with a blank line. */
  private readonly hasSingleBreaks: boolean;
  /** The last value of each list, by style and level. */
  private readonly counters = new Map<string, number>();
  private readonly blocks: Block[] = [];

  constructor(
    private readonly lines: readonly Line[],
    otherTexts: readonly string[],
  ) {
    this.width = widthOf(lines);
    this.pageMarks = pageMarksOf(lines, this.width !== null);
    this.spellings = spellingsOf([...lines.map(({ text }) => text), ...otherTexts].join("\n"));
    const breaks = lines.filter((line, index) => {
      if (line.after !== "line" || line.isStored || isRow(line) || startsInLowerCase(line.text)) return false;
      return endingOf(lines[index - 1]!.text) !== null;
    });
    this.hasSingleBreaks = breaks.length >= lines.filter(({ after }) => after === "blank").length;
  }

  find(): Block[] {
    let open: OpenBlock | null = null;
    let isNewPage = false;
    let hyphen = "";
    for (const line of this.lines) {
      isNewPage ||= line.startsPage || this.pageMarks.has(line);
      if (this.pageMarks.has(line)) {
        this.start(line, null);
        continue;
      }
      const number = this.numberOf(line, open, isNewPage);
      const step: Step = !open || number ? "start" : this.stepTo(line, open.last, open.block, isNewPage);
      if (open && step !== "start") {
        open.block.text += step === "line" ? `${hyphen}\n` : this.joint(open.block, open.last, line, hyphen);
        open.last = line;
      } else {
        if (open) open.block.text += hyphen;
        open = { block: this.start(line, number), last: line };
      }
      // A hyphen at the end waits for the next line. Cutting it from a long paragraph later would copy the paragraph.
      const text = number?.rest ?? line.text;
      hyphen = /\p{L}[-‐]$/u.test(text.slice(-3)) ? text.slice(-1) : "";
      open.block.text += text.slice(0, text.length - hyphen.length);
      isNewPage = false;
    }
    if (open) open.block.text += hyphen;
    return this.blocks;
  }

  private start(line: Line, number: TypedNumber | null): Block {
    const isPageMark = this.pageMarks.has(line);
    const text = isPageMark ? line.text : "";
    this.blocks.push({ line: line.number, number, text, dividedWords: [], isPageMark, isStored: line.isStored });
    if (number) for (const level of levelsOf(number)) this.counters.set(number.style + level, number.ordinals[level]!);
    return this.blocks.at(-1)!;
  }

  /** Returns the number with which a line starts a paragraph; null if it has none, or if it continues a sentence with one. */
  private numberOf(line: Line, open: OpenBlock | null, isNewPage: boolean): TypedNumber | null {
    const next = line.numbers.find((one) => this.isNext(one));
    const number = line.numbers.find(({ isClear }) => isClear) ?? next;
    if (!number || !open) return number ?? null;
    const { block, last } = open;
    if (line.after === "blank" && !isNewPage) return number;
    if (line.isStored && line.after !== "blank") return null;
    const ending = endingOf(last.text);
    const isNumberedRow = isRow(line) && !opensParagraph(number.rest) && number.ordinals.PARAGRAPH !== undefined;
    if (isNumberedRow && (ending === ":" || isRow(last))) return null;
    if ((ending !== null && ending !== ",") || line.text.includes("\t") || opensParagraph(number.rest)) return number;
    if (announcesReference(last.text)) return null;
    if (!this.isFull(last, line) || isHeading(block, last)) return number;
    if (!next || number.rest === "" || number.ordinals.ANNEX !== undefined) return null;
    // A first number is as likely to begin a list within the sentence.
    const isFirst = levelsOf(number).some((level) => number.ordinals[level] === 1);
    return !isFirst || ending !== null || /^\p{Lu}/u.test(number.rest) ? number : null;
  }

  private isNext(number: TypedNumber): boolean {
    // Without a paragraph "1." before it, "1.1" is a figure.
    if (number.style === "1.1" && !this.counters.has(`1.${ParagraphLevel.PARAGRAPH}`)) return false;
    return levelsOf(number).some((level) =>
      [1, (this.counters.get(number.style + level) ?? 0) + 1].includes(number.ordinals[level]!),
    );
  }

  private stepTo(line: Line, last: Line, block: Block, isNewPage: boolean): Step {
    const ending = endingOf(last.text);
    if (line.isStored) return line.after === "blank" ? "start" : "line";
    if (block.text === "") return block.number?.ordinals.ANNEX === undefined || isTitle(line.text) ? "join" : "start";
    if (line.after === "syllable") return "join";
    if (line.after === "break") return "line";
    if (isRow(line)) {
      if (isHeading(block, last)) return "start";
      return line.after !== "blank" || ending === ":" || isRow(last) ? "line" : "start";
    }
    const isFull = this.isFull(last, line);
    if (line.after === "blank") {
      const goesOn = startsInLowerCase(line.text) || (ending === null && !opensParagraph(line.text));
      const isInterrupted = isNewPage ? isFull || ending === null : isFull && ending === null;
      return goesOn && isInterrupted && !isHeading(block, last) && (isNewPage || !/^\p{Lu}/u.test(line.text))
        ? "join"
        : "start";
    }
    if (isRow(last) && !hasBullet(last.text)) return startsInLowerCase(line.text) ? "line" : "start";
    if (startsInLowerCase(line.text))
      return isFull || (ending === null && /\p{L}[-‐]$/u.test(last.text.slice(-3))) ? "join" : "line";
    // Arabic has no capitals to tell the second verb of a numbered paragraph from the first of the next one.
    if (isFull && ending === "," && block.number && opensOperative(line.text)) return "join";
    if (opensParagraph(line.text) && (ending !== null || !isFull || isHeading(block, last))) return "start";
    if (isFull) return ending === ";" && /^\p{Lu}/u.test(line.text) && this.hasSingleBreaks ? "start" : "join";
    // Without capitals, a short line that ends with no sign may be a heading or the first half of a sentence.
    if (ending === null && !isHeading(block, last) && !isRow(last) && !/^\p{Lu}/u.test(line.text)) return "line";
    return this.hasSingleBreaks || isHeading(block, last) ? "start" : "line";
  }

  /** Whether a line is so long that the first word of the next one had no room on it. Letters differ in width. */
  private isFull({ text }: Line, next: Line): boolean {
    if (this.width === null || text.length > 1.5 * this.width) return false;
    return text.length + 1 + next.text.search(/\s|$/u) >= 0.85 * this.width;
  }

  /** Returns what stands between two lines that become one. */
  private joint(block: Block, last: Line, line: Line, hyphen: string): string {
    if (block.text === "" || line.after === "syllable") return hyphen;
    if (hyphen === "") return /\S[-/]$/u.test(last.text.slice(-2)) && /^\p{Nd}/u.test(line.text) ? "" : " ";
    if (/^(?:and|or|et|ou|y|o)\s/u.test(line.text)) return `${hyphen} `; // short- and long-term
    const word = dividedWord(last.text, line.text, this.spellings);
    if (word === null) return hyphen;
    block.dividedWords.push(word);
    return "";
  }
}

/** Whether a block is so far one line that its number shows to be a heading, or the title of an annex. */
function isHeading({ number, text }: Block, last: Line): boolean {
  const isNumbered = [ParagraphLevel.HEADING, ParagraphLevel.ANNEX].some(
    (level) => number?.ordinals[level] !== undefined,
  );
  return isNumbered && text.length <= last.text.length && isTitle(text);
}
