import type { AmendmentReadingFragment } from "../../api/generated/types.js";
import { list } from "../../messages/formats.js";
import { type Key, t, type Values } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import { proposingRegions, wordingsOf } from "../../parts/text/merge-difference.js";
import { numberOf } from "../../parts/text/voting-order.js";
import type { Amendment, Bracketed } from "./drafting-state.js";
import { type Change, type Edit, groupBy, type Passage, wordingOf } from "./outline.js";

/** The most characters of a wording that a button quotes, and that a row of positions shows. */
const FITS_BUTTON = 24;
export const FITS_ROW = 80;

/** Returns what follows the word "paragraph": its number, its place in the preamble, or its first words. */
export function numberIn(
  { own, index }: Pick<Passage, "own" | "index">,
  say: (key: Key, values: Values) => string = t,
): string {
  if (own.paragraph?.number) return own.paragraph.number;
  if (own.paragraph?.kind === "PREAMBULAR") return say("drafting.ofPreamble", { number: index + 1 });
  return say("drafting.quoted", { words: shortened(wordingOf(own), FITS_BUTTON) });
}

/** Returns the name of a change in a sentence: its words if they are short, or else who proposed it. */
export function nameOfChange({ amendment, edits, elsewhere }: Change): string {
  const words =
    edits.length === 1 && elsewhere.length === 0 && edits[0]!.kind === "words" ? edits[0]!.after.trim() : "";
  if (words !== "" && words.length <= FITS_BUTTON) return t("drafting.quoted", { words });
  const isChairs = amendment.proposedBy.isChair && !proposingRegions(amendment);
  return t(isChairs ? "drafting.chairsChange" : "drafting.changeOf", { name: proposerOf(amendment) });
}

/** Returns the name of the delegation, or of the regions whose wording a merge has left in brackets. */
export const proposerOf = (amendment: Amendment): string => proposingRegions(amendment) ?? nameOf(amendment.proposedBy);

interface Compared {
  readonly pieces: AmendmentReadingFragment["pieces"];
  readonly inLanguage: { readonly pieces: AmendmentReadingFragment["pieces"] | null } | null;
}

/** Returns the words in the text and those of an amendment, short enough for a sentence that names both. */
export function shortWordingsOf({ pieces, inLanguage }: Compared): { kept: string; proposed: string } {
  const { kept, proposed } = wordingsOf(inLanguage?.pieces ?? pieces);
  return { kept: shortened(kept, FITS_ROW / 2), proposed: shortened(proposed, FITS_ROW / 2) };
}

/** Returns the two lines that head the positions on a change. */
export function headingOf({ amendment, edits, elsewhere }: Change): { words: string; note: string } {
  const described = combined(edits).map((edit, _, all) => describe(edit, all.length > 1));
  const joined = (part: 0 | 1): string => [...new Set(described.map((one) => one[part]))].filter(Boolean).join(" · ");
  const notes = [
    shortened(joined(1), FITS_ROW),
    amendment.parent && t("drafting.edit.subAmendment"),
    elsewhere.length > 0 &&
      t("drafting.edit.elsewhere", {
        count: elsewhere.length,
        numbers: list(elsewhere.map((place) => numberIn(place))),
      }),
    amendment.isReworded && t("drafting.edit.reworded"),
  ];
  return {
    words: shortened(joined(0), FITS_ROW) || numberOf(amendment),
    note: notes.filter(Boolean).join(" · "),
  };
}

/** Makes one edit of all that replace words, one of all that add words, and so on. Replacements come last, beside their note. */
function combined(edits: readonly Edit[]): Edit[] {
  const groups = groupBy(edits, ({ kind, before, after }) => `${kind} ${!before.trim()} ${!after.trim()}`);
  const all = [...groups.values()].map((group): Edit => {
    const wordsOf = (side: "before" | "after"): string =>
      [...new Set(group.map((edit) => edit[side].trim()))].join(" … ");
    return { ...group[0]!, before: wordsOf("before"), after: wordsOf("after") };
  });
  const replaces = ({ before, after }: Edit): number => (before && after ? 1 : 0);
  return all.sort((a, b) => replaces(a) - replaces(b));
}

function describe({ kind, before, after }: Edit, isOneOfSeveral: boolean): readonly [words: string, note: string] {
  const [old, words] = [shortened(before.trim(), FITS_ROW / 2), after.trim()];
  if (kind === "deleted" || kind === "moved") return [t(`drafting.edit.${kind}`), ""];
  if (isOneOfSeveral && kind === "words" && words && !old) return [t("drafting.edit.with", { words }), ""];
  const shown = words || (old ? t("drafting.edit.without", { words: old }) : "");
  const note = kind === "words" ? "" : t(`drafting.edit.${kind}`);
  const instead = words && old ? t("drafting.edit.instead", { words: old }) : "";
  return [shown, [note, instead].filter(Boolean).join(" · ") || (words && t("drafting.edit.inserted"))];
}

export interface Bracket {
  /** Names the amendments behind each wording. The same bracket has the same key in another language. */
  readonly key: string;
  readonly wordings: readonly string[];
}

/** The limits of a straw poll. */
const MAX_OPTIONS = 6;
const FITS_OPTION = 90;

/** Returns the wordings of each bracket in a paragraph, the present one first, as far as a straw poll can offer them. */
export function optionsOf({ pieces }: Pick<Bracketed, "pieces">, say: (key: Key) => string = t): Bracket[] {
  const label = (words: string): string => shortened(words.trim(), FITS_OPTION) || say("drafting.noWords");
  return pieces
    .map(({ text, options }) => ({
      key: options.map(({ amendments }) => amendments.map(({ id }) => id)).join(" "),
      wordings: [text, ...options.map((option) => option.text)].map(label),
    }))
    .filter(({ wordings: all }) => all.length > 1 && all.length <= MAX_OPTIONS && new Set(all).size === all.length);
}

/** Returns the names of the delegations that proposed these amendments, each once. */
export function proposersOf(ids: readonly { readonly id: string }[], open: ReadonlyMap<string, Amendment>): string[] {
  return [...new Set(ids.flatMap(({ id }) => (open.has(id) ? proposerOf(open.get(id)!) : [])))];
}

/** Returns for example "Mali, Senegal and 19 more". */
export function someOf(names: readonly string[]): string {
  if (names.length <= 3) return list(names);
  return t("drafting.andMore", { first: names[0]!, second: names[1]!, count: names.length - 2 });
}

export function shortened(text: string, length: number): string {
  const characters = [...text.slice(0, 2 * length + 2)];
  if (characters.length <= length) return text;
  return `${characters
    .slice(0, length)
    .join("")
    .replace(/\s+\S*$/u, "")} …`;
}
