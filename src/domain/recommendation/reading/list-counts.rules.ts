import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { opensParagraph, startsInLowerCase } from "./phrases.rules.js";
import { levelsOf, type TypedNumber } from "./typed-number.rules.js";

/** Follows the numbers of a text, to tell whether a doubtful one goes on with its list. */
export class ListCounts {
  /** The last value of each list, by style and level. */
  private readonly counters = new Map<string, number>();
  /** All values so far, with their style and level. A list below an item may have overwritten its counter. */
  private readonly seen = new Set<string>();

  add(number: TypedNumber): void {
    for (const level of levelsOf(number)) {
      const ordinal = number.ordinals[level]!;
      this.counters.set(number.style + level, ordinal);
      this.seen.add(number.style + level + ordinal);
    }
  }

  isNext(number: TypedNumber): boolean {
    if (number.style.startsWith("1.1") && !this.hasParent(number)) return false;
    return levelsOf(number).some((level) =>
      [1, (this.counters.get(number.style + level) ?? 0) + 1].includes(number.ordinals[level]!),
    );
  }

  /** Whether a number goes on with an earlier list, perhaps after a gap of one. */
  resumes(number: TypedNumber): boolean {
    const { style, ordinals } = number;
    if (style !== "(a)") return false;
    return levelsOf(number).some((level) =>
      [1, 2].some((step) => this.seen.has(style + level + (ordinals[level]! - step))),
    );
  }

  /** Without a paragraph or heading that it can belong to, "1.1" is a figure. */
  private hasParent({ style, typed, rest }: TypedNumber): boolean {
    if (this.counters.has(`1.1${ParagraphLevel.SUBPARAGRAPH}`)) return true;
    if (style !== "1.1") return false;
    const paragraph = this.counters.get(`1.${ParagraphLevel.PARAGRAPH}`);
    if (paragraph === undefined) return opensParagraph(rest);
    return !startsInLowerCase(rest) || Number.parseInt(typed) === paragraph;
  }
}
