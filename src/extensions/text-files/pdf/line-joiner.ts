import { guessHyphen, spellingsOf } from "../../../domain/recommendation/reading/hyphens.rules.js";

/** A line break that is no space, unlike those in "short- and long-term" and "medium- to long-term". */
const TIGHT_BREAK = String.raw`\n(?!(?:and|or|et|ou|y|o) |to \p{L}+-\p{L})`;
const DIVIDED = new RegExp(String.raw`(?<![\p{L}\p{M}])([\p{L}\p{M}]+)[-‐]${TIGHT_BREAK}(\p{Ll}[\p{L}\p{M}]*)`, "gu");
const BREAK_AFTER_SIGN = new RegExp(String.raw`(?<=\S[-‐‑–—/])${TIGHT_BREAK}|(?<=\p{L}/)\n`, "gu");
/** Spanish has spaces outside the dashes —like this— and none inside. */
const ASIDE = /(\s[—–]\p{L}[^—–]*[—–])\n/gu;

/**
 * Joins the lines of paragraphs. Word processors seldom divide words, so a hyphen at the end of a line stays, unless the
 * spelling elsewhere in the file shows that it divides them.
 */
export class LineJoiner {
  /** The words with a hyphen at the end of a line that the file spells nowhere else, as they were joined. */
  readonly doubtful: string[] = [];
  private readonly spellings: ReadonlySet<string>;
  private readonly dividesWords: boolean;

  constructor(lines: readonly string[]) {
    const text = lines.join("\n").toLowerCase();
    this.spellings = spellingsOf(text);
    const found = [...text.matchAll(DIVIDED)];
    const count = (joint: string): number =>
      found.filter(([, start, end]) => this.spellings.has(start! + joint + end!)).length;
    this.dividesWords = count("") > count("-");
  }

  join(lines: readonly string[]): string {
    return lines
      .join("\n")
      .replace(DIVIDED, (_, start: string, end: string) => {
        const isDivided = this.dividesWords && guessHyphen(`${start}-`, end, this.spellings)?.kind === "HYPHEN_REMOVED";
        const word = isDivided ? start + end : `${start}-${end}`;
        if (!this.spellings.has(word.toLowerCase())) this.doubtful.push(word);
        return word;
      })
      .replace(ASIDE, "$1 ")
      .replace(BREAK_AFTER_SIGN, "")
      .replaceAll("\n", " ");
  }
}
