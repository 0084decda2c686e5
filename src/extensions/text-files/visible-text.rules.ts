import type { FileParagraph } from "./file-content.js";

export function withLabel({ number, text }: FileParagraph): string {
  return number ? `${number.label} ${text}`.trim() : text;
}

/** Marks where words were left out, until their paragraph is complete. Neither XML nor a text can contain it. */
export const GAP = "\uffff";

/** Removes the marks, and the space that a left-out word leaves beside another space or before a sign. */
export function closeGaps(text: string): string {
  return text.replace(/ ?\uffff[ \uffff]*([,.;:)،؛])?/g, (gap, sign?: string) => {
    if (sign) return gap.endsWith(` ${sign}`) ? ` ${sign}` : sign;
    return gap.includes(" ") ? " " : "";
  });
}

/** Small raised figures and letters, between two marks until their line or paragraph is complete. */
export const RAISED = /\ufff9([^\ufffb]*)\ufffb/gu;

/** What stands before a raised ending, and the endings that it can have. */
const ENDINGS: readonly (readonly [RegExp, RegExp])[] = [
  [/\d\.?$/u, /^(?:st|nd|rd|th|(?:e|er|[eè]?re|i?[eè]me|nde?|d[oa]|e?r[oa]|[tvmn][oa])s?)$/iu],
  [/(?<!\p{L})[IVXL]+$/u, /^(?:st|nd|rd|th|e|er|[eè]?re|i?[eè]me)$/u],
  [/(?<!\p{L})(?:M|Dr?|Pr|Sr?|C|[Nn])$/u, /^(?:me|lle|gr|e|re?|r?a|te?|ie|o)s?$/u],
];

/** Whether raised letters end the word before them, as in "1st" and "Mme". Others would change it: "planᵉ" is no "plane". */
function endsWord(before: string, letters: string): boolean {
  return ENDINGS.some(([start, ending]) => start.test(before) && ending.test(letters));
}

const LETTERS = "abcdefghijklmnoprstuvwxyzABDEGHIJKLMNOPRTUVW";
const RAISED_LETTERS = "ᵃᵇᶜᵈᵉᶠᵍʰⁱʲᵏˡᵐⁿᵒᵖʳˢᵗᵘᵛʷˣʸᶻᴬᴮᴰᴱᴳᴴᴵᴶᴷᴸᴹᴺᴼᴾᴿᵀᵁⱽᵂ";

/** Keeps a text raised, or 10⁶ would become 106. Letters that Unicode cannot raise get brackets. */
export function inRaisedType(text: string): string {
  return text
    .replace(/\d|[-−–](?=\d|$)/g, (one) => "⁰¹²³⁴⁵⁶⁷⁸⁹"[Number(one)] ?? "⁻")
    .replace(/[\p{L}\p{Nd}]+/gu, (word, at: number, all: string) => {
      const raised = [...word].map((letter) => RAISED_LETTERS[LETTERS.indexOf(letter)]);
      if (!raised.includes(undefined)) return raised.join("");
      return /[([\s]/u.test(all[at - 1] ?? "") || /^[ºª\p{Lm}]+$/u.test(word) ? word : `(${word})`;
    });
}

/** Lowers the raised letters that end a word, unless they are `marks` of notes. The others stay between their marks. */
export function withPlainEndings(text: string, marks: ReadonlySet<string | undefined> = new Set()): string {
  return text.replace(/\ufff9(\p{L}+)([^\ufffb]*)\ufffb/gu, (all, letters: string, rest: string, at: number) => {
    if (marks.has(letters) || !endsWord(text.slice(Math.max(0, at - 8), at), letters)) return all;
    return /^[\s–-]*$/u.test(rest) ? letters + rest : `${letters}\ufff9${rest}\ufffb`;
  });
}
