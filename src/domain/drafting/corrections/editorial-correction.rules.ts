import type { Locale } from "../../../platform/graphql/locale.js";
import type { AmendmentChange } from "../../recommendation/amendments/change.rules.js";
import { applyEdits, byPlace, type Edit, editsBetween } from "../../recommendation/amendments/word-edits.rules.js";

/** Returns the changed places before and after, as whole words, so that "meeting;" is quoted and not only ";". */
export function quotedWords(before: string, after: string): { formerWords: string; words: string } {
  const places: { from: number; to: number; edits: Edit[] }[] = [];
  for (const edit of editsBetween(before, after, 0)) {
    const { from, to } = wordsAround(before, edit);
    const last = places.at(-1);
    if (last && from <= last.to) places[places.length - 1] = { ...last, to, edits: [...last.edits, edit] };
    else places.push({ from, to, edits: [edit] });
  }
  const joined = (texts: readonly string[]): string => texts.map((one) => one.trim()).join(" … ");
  return {
    formerWords: joined(places.map(({ from, to }) => before.slice(from, to))),
    words: joined(places.map(({ from, to, edits }) => excerpt(before, from, to, edits))),
  };
}

/** Words that are only added or removed get their neighbours, which show the place. */
function wordsAround(text: string, edit: Edit): { from: number; to: number } {
  let { from, to } = edit;
  const isSpace = (at: number): boolean => /[^\S\u00a0\u202f]/u.test(text[at]!);
  const widen = (overSpaces: boolean): void => {
    while (from > 0 && isSpace(from - 1) === overSpaces) from -= 1;
    while (to < text.length && isSpace(to) === overSpaces) to += 1;
  };
  const sides = [text.slice(from, to), edit.text];
  if (sides.some((side) => side.trim() === "") && sides.join("").includes(" ")) widen(true);
  widen(false);
  return { from, to };
}

function excerpt(text: string, from: number, to: number, edits: readonly Edit[]): string {
  const moved = edits.map((edit) => ({ ...edit, from: edit.from - from, to: edit.to - from }));
  return applyEdits(text.slice(from, to), moved);
}

/**
 * Moves a change of an open amendment to the corrected paragraph. Unlike an adoption, a correction contradicts nothing: both
 * apply, and where both change the same characters, the delegation keeps its words. An edit that the correction makes too is gone.
 */
export function followCorrection(change: AmendmentChange, before: string, after: string): AmendmentChange {
  const corrections = editsBetween(before, after, 0);
  const edits: Edit[] = [];
  /** How much longer the corrected text is up to the current group. */
  let shift = 0;
  for (const { from, to, members } of overlapping([...corrections, ...change.edits!])) {
    const own = members.filter((edit) => !corrections.includes(edit));
    const theirs = members.filter((edit) => corrections.includes(edit));
    const [made, wanted] = [excerpt(before, from, to, theirs), excerpt(before, from, to, own)];
    const start = from + shift;
    const first = own.find(({ contested }) => contested) ?? own[0];
    if (first && made !== wanted) edits.push({ ...first, from: start, to: start + made.length, text: wanted });
    shift += made.length - (to - from);
  }
  return { ...change, edits, text: applyEdits(after, edits) };
}

/** Groups edits that share characters or are insertions at one place, in the order of the text. */
function overlapping(edits: readonly Edit[]): { from: number; to: number; members: Edit[] }[] {
  const groups: { from: number; to: number; members: Edit[] }[] = [];
  for (const edit of edits.toSorted(byPlace)) {
    const last = groups.at(-1);
    if (last && (edit.from < last.to || (edit.to === last.from && last.members[0]!.text === edit.text))) {
      last.members.push(edit);
      last.to = Math.max(last.to, edit.to);
    } else groups.push({ from: edit.from, to: edit.to, members: [edit] });
  }
  return groups;
}

const LAST_SIGN = /\s*([.,;:،؛])$/u;
const lastSignOf = (text: string): string => (LAST_SIGN.exec(text)?.[1] ?? "").replace("،", ",").replace("؛", ";");

/** Returns a translation with the last sign of the corrected original, if it had that of the original before. */
export function withCorrectedEnd(translation: string, locale: Locale, before: string, after: string): string {
  const [former, sign] = [lastSignOf(before), lastSignOf(after)];
  if (former === sign || lastSignOf(translation) !== former) return translation;
  const forms: Partial<Record<Locale, Record<string, string>>> = {
    AR: { ",": "،", ";": "؛" },
    FR: { ";": "\u00a0;", ":": "\u00a0:" },
  };
  return translation.replace(LAST_SIGN, "") + (forms[locale]?.[sign] ?? sign) || translation;
}
