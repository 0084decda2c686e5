import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import type { Block } from "./block-text.rules.js";
import { withSectionNumbers } from "./headings.rules.js";
import { guessHyphen, spellingsOf } from "./hyphens.rules.js";
import { INITIAL, withoutInitials } from "./initials.rules.js";
import { hasBullet, isRow, type Line, printedLengths, widthOf } from "./lines.rules.js";
import { ListCounts } from "./list-counts.rules.js";
import { pageMarksOf } from "./page-marks.rules.js";
import {
  announcesDecisions,
  announcesReasons,
  announcesReference,
  breaksOff,
  type Ending,
  endingOf,
  isAdoptionLine,
  isFormula,
  isLongTitle,
  isTitle,
  opensOperative,
  opensParagraph,
  startsInLowerCase,
} from "./phrases.rules.js";
import { withSeparatedNumbers } from "./separated-numbers.rules.js";
import { isBetweenSentences, startNumberOf, withLooseNumbers } from "./start-number.rules.js";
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
 * show how divided words are spelled. `keepsApart`: see `ReadingOptions`.
 */
export function blocksOf(lines: readonly Line[], otherTexts: readonly string[] = [], keepsApart = false): Block[] {
  const width = widthOf(lines);
  const marks = pageMarksOf(lines, width !== null);
  const marked = new Set(marks.flat());
  const body = lines.flatMap((line, index) => {
    if (marked.has(line)) return [];
    return marked.has(lines[index - 1]!) ? { ...line, startsPage: true } : line;
  });
  const numbered = keepsApart
    ? withoutInitials(body)
    : withSectionNumbers(withoutInitials(withLooseNumbers(withSeparatedNumbers(body))));
  const blocks = new BlockFinder(numbered, width, otherTexts).find();
  return [...blocks, ...marks.map(pageMark)].sort((one, other) => one.line - other.line);
}

/** A number with nothing after it is no number. Only an annex and a heading can lack a title. */
export function withText(block: Block): Block {
  const { number, text, isStored } = block;
  if (!number || text !== "" || number.ordinals.ANNEX !== undefined) return block;
  return number.ordinals.HEADING !== undefined && !isStored ? block : { ...block, number: null, text: number.prefix };
}

function pageMark(lines: readonly Line[]): Block {
  const text = lines.map((line) => line.text).join(" ");
  return {
    line: lines[0]!.number,
    number: null,
    text,
    remarks: [],
    isPageMark: true,
    isStored: false,
    isQuoted: false,
    isCited: false,
  };
}

class BlockFinder {
  private readonly lengths: ReadonlyMap<Line, number>;
  private readonly spellings: ReadonlySet<string>;
  /** Whether the author ends paragraphs with a single line break rather than with a blank line. */
  private readonly hasSingleBreaks: boolean;
  private readonly counts = new ListCounts();
  private readonly blocks: Block[] = [];

  constructor(
    private readonly lines: readonly Line[],
    private readonly width: number | null,
    otherTexts: readonly string[],
  ) {
    this.lengths = printedLengths(lines, width ?? 0);
    this.spellings = spellingsOf([...lines.map(({ text }) => text), ...otherTexts].join("\n"));
    const breaks = lines.filter((line, index) => {
      if (line.after !== "line" || line.isStored || isRow(line) || startsInLowerCase(line.text)) return false;
      return endingOf(lines[index - 1]?.text ?? "") !== null;
    });
    this.hasSingleBreaks = breaks.length >= lines.filter(({ after }) => after === "blank").length;
  }

  find(): Block[] {
    let open: OpenBlock | null = null;
    let hyphen = "";
    for (const [index, line] of this.lines.entries()) {
      const number = this.numberOf(line, open, this.lines[index + 1]);
      const step: Step = !open || number ? "start" : this.stepTo(line, open, this.lines[index + 1]);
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
    }
    if (open) open.block.text += hyphen;
    return this.blocks;
  }

  private start(line: Line, number: TypedNumber | null): Block {
    const remarks: Block["remarks"] =
      number && line.hasMovedNumber ? [{ kind: "NUMBER_UNSURE", typed: number.typed }] : [];
    this.blocks.push({
      line: line.number,
      number,
      text: "",
      remarks,
      isPageMark: false,
      isStored: line.isStored,
      isQuoted: false,
      isCited: line.isCited,
    });
    if (number) this.counts.add(number);
    return this.blocks.at(-1)!;
  }

  /** Returns the number with which a line starts a paragraph; null if it has none, or if it continues a sentence with one. */
  private numberOf(line: Line, open: OpenBlock | null, following: Line | undefined): TypedNumber | null {
    const next = line.numbers.find((one) => this.counts.isNext(one));
    // "I." after "H." is a letter.
    const letter = next && line.numbers.find((one) => one.style === "A." && this.counts.isNext(one));
    const number =
      letter ??
      line.numbers.find(({ isClear }) => isClear) ??
      next ??
      line.numbers.find((one) => this.counts.resumes(one)) ??
      this.evidentNumberOf(line, open?.last);
    if (!number || (line.isStored && isWordsIfStored(number))) return null;
    if (!open || line.isSection || line.hasMovedNumber) return number;
    const { block, last } = open;
    if (line.after === "blank" && !line.startsPage) return number;
    if (line.isStored && line.after !== "blank") return null;
    const ending = endingOf(last.text);
    const isNumberedRow = isRow(line) && !opensParagraph(number.rest) && number.ordinals.PARAGRAPH !== undefined;
    if (isNumberedRow && (ending === ":" || isRow(last))) return null;
    if ((ending !== null && ending !== ",") || line.text.includes("\t") || opensParagraph(number.rest)) return number;
    if (announcesReference(last.text)) return null;
    if (
      next &&
      number.rest === "" &&
      (ending === "," || opensParagraph(following?.text ?? "")) &&
      following?.numbers.length === 0
    )
      return number;
    if (!this.isFull(last, line) || isHeading(block, last)) return number;
    if (!next || number.rest === "" || number.ordinals.ANNEX !== undefined) return null;
    // A first number is as likely to begin a list within the sentence.
    const isFirst = levelsOf(number).some((level) => number.ordinals[level] === 1);
    return !isFirst || ending !== null || /^\p{Lu}/u.test(number.rest) ? number : null;
  }

  /** Finds a number outside of its order. Within a text, a figure without a sign or a tab is rather a footnote's mark. */
  private evidentNumberOf(line: Line, last: Line | undefined): TypedNumber | null {
    if (line.isStored || line.isCited || !isBetweenSentences(line, last)) return null;
    const number = startNumberOf(line.text, line.numbers);
    if (!number || number.rest === "" || number.style === INITIAL) return null;
    const [{ style, rest }, hasTab] = [number, number.prefix.includes("\t")];
    if (style === "1.") return endingOf(rest) !== null && (hasTab || !last) ? number : null;
    // Alone, "2.5 Tonnes are …" has nothing to show that it is a clause.
    return hasTab || style === "(a)" || this.lines.length > 1 || opensParagraph(rest) ? number : null;
  }

  /** Returns the step after a number without words, or after a heading; null if the other rules decide. */
  private stepInTitle(line: Line, { block, last }: OpenBlock, following: Line | undefined): Step | null {
    const ordinals = block.number?.ordinals ?? {};
    const mayBeTitle = (): boolean => isLongTitle(line.text) && !opensParagraph(line.text);
    if (block.text !== "") {
      const isWrapped = line.after === "line" && startsInLowerCase(line.text) && endingOf(line.text) === null;
      return isWrapped && this.width !== null && isHeading(block, last) ? "join" : null;
    }
    if (ordinals.ANNEX !== undefined) return isTitle(line.text) || mayBeTitle() ? "join" : "start";
    if (!last.isSection) return "join";
    const goesOn = following?.after === "line" && following.numbers.length === 0 && startsInLowerCase(following.text);
    if (goesOn) return isLongTitle(`${line.text} ${following.text}`) && !opensParagraph(line.text) ? "join" : "start";
    return mayBeTitle() || (isTitle(line.text) && !this.isFull(line, line)) ? "join" : "start";
  }

  private stepTo(line: Line, open: OpenBlock, following: Line | undefined): Step {
    const { block, last } = open;
    const [ending, isNewPage] = [endingOf(last.text), line.startsPage];
    if (line.isStored) return line.after === "blank" ? "start" : "line";
    if (last.isStored && block.text === "") return "start";
    const step = this.stepInTitle(line, open, following);
    if (step) return step;
    if (line.after === "syllable") return "join";
    if (line.after === "break") return "line";
    if (this.isLead(line, last) || (block.text === last.text && this.isLead(last, undefined))) return "start";
    if (isRow(line)) {
      if (isHeading(block, last)) return "start";
      return line.after !== "blank" || ending === ":" || isRow(last) ? "line" : "start";
    }
    const isFull = this.isFull(last, line) || (this.width !== null && line.after === "line" && breaksOff(last.text));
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
    if (ending !== null && standsAlone(line, ending, following)) return "start";
    // Arabic has no capitals to tell the second verb of a numbered paragraph from the first of the next one.
    if (isFull && ending === "," && block.number && opensOperative(line.text)) return "join";
    const hasEnded = ending !== null || /[,;.] \d{1,2}$/u.test(last.text.slice(-4)); // with the mark of a footnote
    if (opensParagraph(line.text) && (hasEnded || !isFull || isHeading(block, last))) return "start";
    if (isFull) return ending === ";" && /^\p{Lu}/u.test(line.text) && this.hasSingleBreaks ? "start" : "join";
    // Without capitals, a short line that ends with no sign may be a heading or the first half of a sentence.
    if (ending === null && !isHeading(block, last) && !isRow(last) && !/^\p{Lu}/u.test(line.text)) return "line";
    return this.hasSingleBreaks || isHeading(block, last) ? "start" : "line";
  }

  /** Whether a line in lower case only announces what follows, as "considering" and "resolves" do. */
  private isLead(line: Line, before: Line | undefined): boolean {
    const { text } = line;
    if (!startsInLowerCase(text) || (before && endingOf(before.text) === null)) return false;
    if (this.width !== null && text.length > 0.6 * this.width) return false;
    if (before && endingOf(text) === ":" && (endingOf(before.text) !== "," || this.isFull(before, line))) return false;
    return announcesReasons(text) || announcesDecisions(text);
  }

  /** Whether a line is so long that the first word of the next one had no room on it. Letters differ in width. */
  private isFull(line: Line, next: Line): boolean {
    if (this.width === null || line.text.length > 1.5 * this.width) return false;
    return this.lengths.get(line)! + 1 + next.text.search(/\s|$/u) >= 0.85 * this.width;
  }

  /** Returns what stands between two lines that become one. */
  private joint(block: Block, last: Line, line: Line, hyphen: string): string {
    if (block.text === "" || line.after === "syllable") return hyphen;
    if (hyphen === "") return /\S[-/]$/u.test(last.text.slice(-2)) && /^\p{Nd}/u.test(line.text) ? "" : " ";
    if (/^(?:and|or|et|ou|y|o)\s/u.test(line.text)) return `${hyphen} `; // short- and long-term
    const guess = guessHyphen(last.text, line.text, this.spellings);
    if (guess) block.remarks.push(guess);
    return guess?.kind === "HYPHEN_REMOVED" ? "" : hyphen;
  }
}

/** Whether a line after a sign is the formula, the closing word or a heading, even if the line before it is full. */
function standsAlone({ text }: Line, ending: Ending, following: Line | undefined): boolean {
  if (ending === "." && isAdoptionLine(text)) return true;
  if (ending === ";" && isTitle(text) && following?.numbers[0]?.style === "1.") return true;
  return (
    (ending === "," || ending === ";") &&
    !text.startsWith("ال") &&
    isFormula(text) &&
    [text, following?.text ?? ""].some((one) => endingOf(one) === ":")
  );
}

/** Texts were stored with "1.1.1" and "1.1 to" among their words, and a conference file brings them back so. */
function isWordsIfStored({ style, rest, isProvisional }: TypedNumber): boolean {
  return isProvisional || style.startsWith("1.1.") || (style === "1.1" && (rest === "" || startsInLowerCase(rest)));
}

/** Whether a block is so far one line that its number shows to be a heading, or the title of an annex. */
function isHeading({ number, text }: Block, last: Line): boolean {
  const isNumbered = [ParagraphLevel.HEADING, ParagraphLevel.ANNEX].some(
    (level) => number?.ordinals[level] !== undefined,
  );
  return isNumbered && text.length <= last.text.length && isTitle(text);
}
