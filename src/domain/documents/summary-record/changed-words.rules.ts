import { byPlace, type Edit } from "../../recommendation/amendments/word-edits.rules.js";
import type { Wording } from "../wording.js";

/** How many characters a quotation can have. Old words only have to be recognised. */
export const NEW_WORDS = 400;
export const OLD_WORDS = 120;
/** More phrases than these in one paragraph are hard to follow. */
const MAX_PHRASES = 5;

export interface Rewording {
  readonly before: string;
  readonly after: string;
  readonly edits: readonly Edit[];
  /** Such as "paragraph 2". */
  readonly place: string;
  /** Whether to quote the words that the proposer read, where another amendment has replaced them since. */
  readonly quotesOriginal: boolean;
}

/** Returns what follows "proposed", such as "to replace “six” by “three” in paragraph 2". */
export function rewordingPhrase(wording: Wording, { before, after, edits, place, quotesOriginal }: Rewording): string {
  const kept = edits.reduce((length, { from, to }) => length - (to - from), before.length);
  const isRewritten = kept < before.length / 4 || (edits.length > MAX_PHRASES && after.length <= NEW_WORDS);
  if (edits.length === 0 || isRewritten)
    return wording.text("change.reword", { place, words: shortened(after, NEW_WORDS) });
  const listed = edits.toSorted(byPlace).slice(0, MAX_PHRASES);
  const phrases = listed.map((edit) => editPhrase(wording, before, edit, quotesOriginal));
  if (edits.length > listed.length) phrases.push(wording.text("change.more", { count: edits.length - listed.length }));
  return wording.text("change.within", { changes: wording.conjunction(phrases), place });
}

function editPhrase(wording: Wording, before: string, edit: Edit, quotesOriginal: boolean): string {
  const removed = before.slice(edit.from, edit.to).trim();
  const former = shortened(quotesOriginal && edit.contested ? edit.contested.original : removed, OLD_WORDS);
  const words = shortened(edit.text, NEW_WORDS);
  const change = wording.text(keyOf(former, words), { former, words });
  if (removed !== "" && before.indexOf(removed) === before.lastIndexOf(removed)) return change;
  // Inserted words, and words that occur several times, are found by their neighbours.
  const leading = LEADING.exec(before.slice(Math.max(0, edit.from - REACH), edit.from))?.[0];
  if (leading) return wording.text("change.after", { change, words: shortened(leading, REACH) });
  const trailing = TRAILING.exec(before.slice(edit.to, edit.to + REACH))?.[0];
  return trailing ? wording.text("change.before", { change, words: shortened(trailing, REACH) }) : change;
}

const LEADING = /(?:\S+\s+){0,2}\S+\s*$/;
const TRAILING = /\S+(?:\s+\S+){0,2}/;
/** These patterns look only at so many characters. */
const REACH = 80;

function keyOf(former: string, words: string) {
  if (former !== "") return words === "" ? "change.strike" : "change.replace";
  if (words === "") return "change.spacing";
  return words === "¶" ? "change.split" : "change.insert";
}

/** Returns words on one line, with ¶ between paragraphs. Of long ones, the middle is left out. */
export function shortened(text: string, limit: number): string {
  const line = text.replace(/\s+/g, (space) => (space.includes("\n\n") ? " ¶ " : space.length > 1 ? " " : space));
  const words = line.replace(/[\n\t]/g, " ").trim();
  if (words.length <= limit) return withWholeCharacters(words);
  const head = words.slice(0, Math.floor(limit * 0.65)).replace(/ \S{0,30}$/, "");
  const tail = words.slice(-Math.floor(limit * 0.25)).replace(/^\S{0,30} /, "");
  return withWholeCharacters(`${head} […] ${tail}`);
}

/** A cut can divide a surrogate pair. */
const withWholeCharacters = (text: string): string => text.replace(/\p{Surrogate}/gu, "");
