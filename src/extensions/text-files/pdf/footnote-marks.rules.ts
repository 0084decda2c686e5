import { inRaisedType, RAISED } from "../visible-text.rules.js";
import type { Footnote } from "./footnotes.rules.js";
import { isPowerOfLetter, MARK, mayBeNumber, shownText, withRaisedFigures } from "./marks.rules.js";
import type { Line } from "./page-lines.rules.js";

/** A raised part of a line, which may be the mark of a footnote. */
interface Candidate {
  readonly line: Line;
  /** Its place among the raised parts of its line. */
  readonly nth: number;
  readonly mark: string;
  /** What it follows. No power follows a sign such as a comma. */
  readonly after: "sign" | "word" | "number" | "letter";
  /** Whether it is a figure such as ² of Unicode. */
  readonly isUnicode: boolean;
  /** The word of at least four letters, or the punctuation, that it touches. Empty if it touches what follows. */
  readonly base: string;
}

const BASE = /(?:\p{L}{4,}|[,;:.،؛])(?=[”»]?$)/u;
const MAX_WORD_LENGTH = 30;

/**
 * Takes the likeliest mark of each footnote out of the body, and further ones that are no powers. The rest stays raised.
 * `doubtful`: the words with a raised part that stays, and may yet be a mark.
 */
export function withoutMarks(
  body: readonly Line[],
  footnotes: readonly Footnote[],
): { texts: Map<Line, string>; doubtful: string[] } {
  const byMark = Map.groupBy(body.flatMap(candidatesIn), ({ mark }) => mark);
  const taken = new Set<Candidate>();
  for (const footnote of footnotes) {
    const isDrawn = footnote.lines[0]!.text.slice(0, 2).includes("\ufff9");
    const alike = (byMark.get(footnote.mark) ?? []).filter(({ isUnicode }) => !(isDrawn && isUnicode));
    const found = markOf(footnote, alike);
    for (const other of alike) if (other === found || citesAgain(other, footnote, found)) taken.add(other);
  }
  const doubtful = [...new Set(footnotes.map(({ mark }) => mark))].flatMap((mark) => {
    const all = byMark.get(mark) ?? [];
    const isFound = all.some((candidate) => taken.has(candidate));
    return all.filter((candidate) => !taken.has(candidate) && (!isFound || isClear(candidate)));
  });
  const byLine = Map.groupBy([...taken], ({ line }) => line);
  return {
    texts: new Map(body.map((line) => [line, textWithout(line, byLine.get(line) ?? [])])),
    doubtful: doubtful.map(wordOf),
  };
}

const isClear = ({ after }: Candidate): boolean => after === "sign" || after === "word";

const isSquareOrCube = (mark: string): boolean => mark === "2" || mark === "3";

function markOf({ mark, lines: [first] }: Footnote, alike: readonly Candidate[]): Candidate | undefined {
  const onPage = alike.filter(({ line }) => line.page === first!.page);
  // An endnote has its mark on an earlier page, where a square or a cube is as likely.
  const mayBePower = ({ after }: Candidate): boolean => after !== "sign" && isSquareOrCube(mark);
  const near =
    onPage.length > 0 ? onPage : alike.filter((other) => other.line.page < first!.page && !mayBePower(other));
  const likeliest = (["sign", "word", "number"] as const)
    .map((kind) => near.filter(({ after }) => after === kind))
    .find((some) => some.length > 0);
  return likeliest?.length === 1 ? likeliest[0] : undefined;
}

/** A square can follow a full stop, as in "in.²", and any figure or a late letter can be the power of a word: "rateⁿ". */
function citesAgain({ line, mark, base }: Candidate, { lines: [first] }: Footnote, found?: Candidate): boolean {
  if (base === "" || line.page < first!.page) return false;
  if (/[,;:،؛]/u.test(base)) return true;
  if (isSquareOrCube(mark)) return false;
  return base === "." || base === found?.base || (/^[a-h]$/.test(mark) && line.page === first!.page);
}

function candidatesIn(line: Line): Candidate[] {
  const text = withRaisedFigures(line.text);
  const typed = line.text.match(/\ufff9[^\ufffb]*\ufffb|[⁰¹²³⁴-⁹]+/gu) ?? [];
  return [...text.matchAll(RAISED)].flatMap(({ 0: all, 1: run, index }, nth) => {
    const before = text.slice(Math.max(0, index - 3), index);
    if (/^[-−–]|[A-Zè]/.test(run!) || /(?<!\p{L})[kcdm]?m$/u.test(before)) return [];
    let after: Candidate["after"] = /[,;:.”»،؛] ?$/u.test(before) || run!.startsWith(",") ? "sign" : "word";
    if (mayBeNumber(text, index, index + all.length)) after = isPowerOfLetter(text, index) ? "letter" : "number";
    const isUnicode = !typed[nth]?.startsWith("\ufff9");
    const isPrefix = /[\p{L}\p{Nd}/⁄]/u.test(text[index + all.length] ?? "");
    const base = isPrefix ? "" : (BASE.exec(text.slice(Math.max(0, index - MAX_WORD_LENGTH), index))?.[0] ?? "");
    return (run!.match(MARK) ?? []).map((mark) => ({ line, nth, mark, after, isUnicode, base }));
  });
}

/** A raised part such as "1,2" leaves only if all its marks do. */
function textWithout(line: Line, taken: readonly Candidate[]): string {
  const text = withRaisedFigures(line.text);
  let nth = -1;
  return text.replace(
    / ?(\()?\ufff9([^\ufffb]*)\ufffb(\))?/gu,
    (all, open: string = "", run: string, close: string = "", at: number) => {
      nth += 1;
      const isTaken = (mark: string): boolean => taken.some((other) => other.nth === nth && other.mark === mark);
      if (/^[-−–]|[A-Zè]/.test(run) || !(run.match(MARK) ?? []).every(isTaken))
        return all.replace(RAISED, inRaisedType(run));
      const isInGap = all.startsWith(" ") || (/[\p{L},;.]/u.test(text[at - 1] ?? "") && !open);
      const space = isInGap && /[\p{L}\p{Nd}]/u.test(text[at + all.length] ?? "") ? " " : "";
      // Authors raise the comma before a mark by mistake.
      const comma = run.startsWith(",") && /[\p{L}\p{Nd}]/u.test(text[at - 1] ?? "") ? "," : "";
      return comma + space + (open && close ? "" : open + close);
    },
  );
}

function wordOf({ line, nth }: Candidate): string {
  const text = withRaisedFigures(line.text);
  const { 0: run, index } = [...text.matchAll(RAISED)][nth]!;
  return shownText(text.slice(text.lastIndexOf(" ", index - 2) + 1, index + run.length));
}
