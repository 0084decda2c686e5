import { endingOf } from "../../../domain/recommendation/reading/phrases.rules.js";
import { startNumberOf } from "../../../domain/recommendation/reading/start-number.rules.js";
import { type FileRow, rowOf } from "./file-row.rules.js";

const MAX_LABEL_LENGTH = 9;
const MAX_LEFT_NUMBERS = 50;
/** What has the shape of a printed label: before a tab, or at the very end after the sign that closes a paragraph. */
const LABEL = String.raw`\d{1,4}(?:\.| -)|[IVXLC]{1,9}\.|\(?\p{L}{1,4}\)|’\d{1,3}‘`;
const LABEL_IN_WORDS = new RegExp(String.raw`(?<![\p{L}\p{N}(])(${LABEL})\t|(?<=[;,:؛،]|\p{L}\.)(${LABEL})$`, "gu");

/**
 * The clean text has typed numbers, and people edit around them. A number can be left over from a deleted paragraph, and
 * words can stand before one. Neither makes it part of a wording.
 */
export class StrayNumbers {
  private readonly unchanged: ReadonlySet<string>;
  /** What looks like a number, but stands among the words of the download. */
  private readonly stored: ReadonlySet<string>;
  private readonly labels: ReadonlySet<string>;
  /** Each paragraph of the download after the number of the one before it. */
  private readonly joined: ReadonlySet<string>;

  constructor(printed: readonly FileRow[]) {
    const lines = printed.flatMap(({ text }) => text.split("\n"));
    const inWords = lines.flatMap((line) => [...line.matchAll(LABEL_IN_WORDS)].map(([label]) => label.trim()));
    this.stored = new Set([...inWords, ...lines.flatMap((line) => startNumberOf(line)?.typed ?? [])]);
    this.unchanged = new Set(printed.map(({ whole }) => whole));
    this.labels = new Set(printed.flatMap(({ number }) => number?.typed ?? []));
    this.joined = new Set(printed.slice(1).map(({ whole }, index) => `${printed[index]!.number?.typed}\t${whole}`));
  }

  /** Divides a paragraph where a number and a sentence follow a manual line break. */
  splitAtNumbers(text: string): string[] {
    const parts: string[][] = [];
    for (const line of text.split("\n")) {
      const number = startNumberOf(line.trim());
      const isNew = number?.isClear && !this.stored.has(number.typed);
      if (parts.length === 0 || (isNew && !number.rest.includes("\t") && endingOf(number.rest))) parts.push([]);
      parts.at(-1)!.push(line);
    }
    return parts.map((lines) => lines.join("\n"));
  }

  /** Of several numbers at the start, the last one counts. */
  remove(found: FileRow): FileRow {
    let row = found;
    for (let count = 0; count < MAX_LEFT_NUMBERS && !this.unchanged.has(row.whole); count += 1) {
      const next = this.afterLeftNumber(row);
      if (next === null) break;
      row = next;
    }
    if (this.unchanged.has(row.whole)) return row;
    const text = row.text.replace(LABEL_IN_WORDS, (all, _before, _last, at: number) => {
      if (!this.labels.has(all.trim()) || this.stored.has(all.trim())) return all;
      return /[^\s[“«]/u.test(row.text[at - 1] ?? "") ? " " : "";
    });
    return { ...row, text: text.trim() };
  }

  private afterLeftNumber({ number, text, whole }: FileRow): FileRow | null {
    // The tab after the number may be deleted too.
    for (let length = 2; length <= MAX_LABEL_LENGTH; length += 1)
      if (
        this.labels.has(whole.slice(0, length)) &&
        this.joined.has(`${whole.slice(0, length)}\t${whole.slice(length).trim()}`)
      )
        return rowOf({ text: whole.slice(length) });
    const rest = number && rowOf({ text });
    const second = rest?.number;
    return second && !this.stored.has(second.typed) && (second.isClear || second.prefix.includes("\t")) ? rest : null;
  }
}
