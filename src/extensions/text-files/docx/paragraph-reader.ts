import { withoutInvisible } from "../../../platform/kernel/text.js";
import type { FileParagraph } from "../file-content.js";
import { closeGaps, inRaisedType, RAISED, withPlainEndings, withLabel } from "../visible-text.rules.js";
import type { ListNumbers } from "./list-numbers.js";
import { contentOf, type RunReader, type Words } from "./run-reader.js";
import type { Styles } from "./styles.js";
import { child, descendants, type Element, isOn, valueOf } from "./xml.js";

/** Reads the paragraphs and tables of a body, a footnote, a text box or a cell. */
export class ParagraphReader {
  constructor(
    private readonly styles: Styles,
    private readonly numbers: ListNumbers,
    private readonly runs: RunReader,
  ) {}

  read(container: Element): FileParagraph[] {
    return this.readWithEmpty(container).filter(hasWords);
  }

  private readWithEmpty(container: Element): FileParagraph[] {
    const paragraphs: FileParagraph[] = [];
    let words = noWords();
    /** Paragraphs that a tracked change has joined have the properties of the first one with words. */
    let first: Element | undefined;
    const end = (): void => {
      if (first) paragraphs.push(this.paragraphOf(words, child(first, "pPr")));
      [words, first] = [noWords(), undefined];
    };
    const visit = (element: Element): void => {
      if (element.name === "p") {
        const own = noWords();
        this.runs.read(element, own);
        words.text += own.text;
        words.hasPlainType ||= own.hasPlainType;
        if (!goesOn(element) || shownText(own.text) !== "") first ??= element;
        if (!goesOn(element)) end();
      } else if (element.name === "tr") {
        end();
        for (const paragraph of this.readRow(element)) paragraphs.push(paragraph);
      } else if (element.name === "altChunk") this.runs.hasPictures = true;
      else if (element.name === "del" || element.name === "moveFrom") this.runs.read(element, noWords());
      else contentOf(element).forEach(visit);
    };
    container.children.forEach(visit);
    end();
    return paragraphs;
  }

  private paragraphOf({ text, hasPlainType }: Words, properties: Element | undefined): FileParagraph {
    const style = this.styles.nameOf(valueOf(properties, "pStyle"));
    const number = this.numbers.next(properties);
    const isProminent = !hasPlainType || /^(heading ?\d|title)$/.test(style);
    const paragraph = { text: shownText(text), style, isProminent };
    return number ? { ...paragraph, number } : paragraph;
  }

  /** A row is one paragraph, unless the table only frames paragraphs or puts a number before them. */
  private readRow(row: Element): FileParagraph[] {
    const deletion = child(row, "trPr", "del");
    if (deletion) {
      for (const one of descendants(row, "p")) this.runs.read({ ...deletion, children: [one] }, noWords());
      return [];
    }
    const cells = descendants(row, "tc").map((cell) =>
      this.readWithEmpty(cell).filter((one) => one.number ?? hasWords(one)),
    );
    const filled = cells.filter((cell) => cell.length > 0);
    if (filled.length <= 1) return filled.flat();
    const texts = cells.map((cell) =>
      cell
        .map(withLabel)
        .join(" ")
        .replace(/[\n\t]+/g, " "),
    );
    if (cells.length === 2 && /^\(?[\p{L}\p{Nd}]{1,4}[.)]$/u.test(texts[0]!)) {
      const [first, ...others] = cells[1]!;
      return [{ text: `${texts[0]} ${withLabel(first!)}` }, ...others];
    }
    return [{ text: texts.join("\t").trim() }];
  }
}

/** Word divides a word into runs at will, so raised parts that touch are one. */
function shownText(text: string): string {
  const lowered = withPlainEndings(text.replaceAll("\ufffb\ufff9", ""));
  return closeGaps(lowered.replace(RAISED, (_, part: string) => inRaisedType(part))).trim();
}

const noWords = (): Words => ({ text: "", hasPlainType: false });

const hasWords = ({ text }: FileParagraph): boolean => withoutInvisible(text).trim() !== "";

/** Whether the next paragraph continues this one: its end is deleted or hidden, or it is a large first letter. */
function goesOn(paragraph: Element): boolean {
  const mark = child(paragraph, "pPr", "rPr");
  const dropCap = child(paragraph, "pPr", "framePr")?.attributes["dropCap"] ?? "none";
  return ["del", "moveFrom", "vanish"].some((name) => isOn(child(mark, name))) || dropCap !== "none";
}
