import type { ILevelsOptions, INumberingOptions } from "docx";
import { hasBullet } from "../../recommendation/reading/lines.rules.js";
import { startNumberOf } from "../../recommendation/reading/start-number.rules.js";
import type { TextBlock } from "../document.js";
import { type CountedLabel, countedLabel } from "./counted-label.rules.js";

/** One step of indentation, in twentieths of a point. */
export const INDENT = 567;
const DEPTHS = [0, 1, 2];
/** The library searches the whole file once for each list. Further labels are typed. */
const MAX_LISTS = 1_000;

interface List {
  readonly reference: string;
  readonly indent: number;
  readonly rightToLeft: boolean;
  /** The first label of each depth. Word begins with it again after each paragraph of a higher level. */
  readonly levels: (CountedLabel | undefined)[];
  /** The last value of each depth. */
  values: number[];
}

/** Puts labelled paragraphs into lists of Word. A paragraph continues a list only if Word then shows exactly its label. */
export class WordLists {
  private readonly lists: List[] = [];
  /** Headings, the sentences of a record and the texts that it quotes each count by themselves. */
  private readonly running = new Map<string, List>();

  /** Returns the place of the next block in a list; null if its label must be typed. */
  add(block: TextBlock, rightToLeft: boolean): { reference: string; level: number } | null {
    const { kind, text, label, indent = 0, depth = 0 } = block;
    const counted = label && !beginsWithLabel(text) ? countedLabel(label, depth) : null;
    if (!counted) return null;
    const key = `${kind} ${indent - depth}`;
    let list = this.running.get(key);
    if (!list || !continues(list, counted, depth)) {
      if (this.lists.length === MAX_LISTS) return null;
      // The library replaces a reference wherever it stands in braces. No printed text has a character for private use.
      list = { reference: `\ue000${this.lists.length}`, indent: indent - depth, rightToLeft, levels: [], values: [] };
      this.lists.push(list);
      this.running.set(key, list);
    }
    list.levels[depth] ??= counted;
    // Word processors differ in how they count a level that was skipped, so nothing continues it.
    list.values = [...DEPTHS.slice(0, depth).map((above) => list.values[above] ?? NaN), counted.value];
    return { reference: list.reference, level: depth };
  }

  definitions(): INumberingOptions {
    return {
      config: this.lists.map((list) => ({
        reference: list.reference,
        levels: DEPTHS.map((depth) => levelOf(list, depth)),
      })),
    };
  }
}

/** In a file that is read back, such words would be taken for a label that somebody has typed over the automatic one. */
const beginsWithLabel = (text: string): boolean => hasBullet(text) || startNumberOf(text.split("\n", 1)[0]!) !== null;

function continues({ levels, values }: List, { format, pattern, value }: CountedLabel, depth: number): boolean {
  const [level, last] = [levels[depth], values[depth]];
  if (!level) return last === undefined;
  return (
    level.format === format && level.pattern === pattern && value === (last === undefined ? level.value : last + 1)
  );
}

/** A level that the text does not use is there for people who edit the file. */
function levelOf({ levels, indent, rightToLeft }: List, depth: number): ILevelsOptions {
  const { format, pattern, value } =
    levels[depth] ?? countedLabel(["1.", rightToLeft ? "(أ)" : "(a)", "(i)"][depth]!, depth)!;
  const paragraph = { indent: { left: (indent + depth + 1) * INDENT, hanging: INDENT } };
  return { level: depth, format, text: pattern, start: value, style: { paragraph, run: { rightToLeft } } };
}
