import { matchAt } from "../references/find-references.rules.js";
import { CITATION_LANGUAGES, type CitationLanguage, likelyLanguages } from "./citation-words.rules.js";
import { opensParagraph } from "./phrases.rules.js";
import { evenSpaces, plainSpaces } from "./spaces.rules.js";
import { DIGITS, ordinalOf } from "./typed-number.rules.js";

/** A word such as "subparagraphs" with the numbers after it, in whatever style they were typed. */
export interface Citation extends Owner {
  readonly language: CitationLanguage;
  /** Whether its word means a sub-paragraph. */
  readonly isSub: boolean;
  /** "2(1) and (2)" has two, of which the first has two parts. */
  readonly numbers: readonly CitedNumber[];
  /** The citation of the paragraph to which these belong: "paragraph 2" after "(1) of" or before ", subparagraph (1)". */
  parent: Citation | null;
}

interface CitedNumber {
  readonly parts: readonly Part[];
  /** Whether it may be an amount that only seems to go on with the list: "paragraph 2(1), 2.3 tonnes". */
  readonly isDoubtful: boolean;
}

interface Owner {
  /** Whose paragraphs it cites: those of this text, of another document, or of either. */
  readonly owner: "own" | "other" | "unsure";
  /** The annex that its words name, or 0 for the main text; null means the part in which it stands. */
  readonly annex: number | null;
}

/** One level of a cited number. */
export interface Part {
  /** Without signs. */
  readonly value: string;
  /** The places include its signs. */
  readonly start: number;
  readonly end: number;
  /** "2", the ".1" of "2.1", or "(2)" and "2)". */
  readonly shape: "bare" | "decimal" | "bracket";
}

interface Found extends Pick<Citation, "language" | "isSub" | "numbers"> {
  readonly start: number;
  readonly end: number;
}

const MAX_NUMBERS = 30;
const MAX_PARTS = 5;
/** How many characters before and after a citation can say whose it is. */
const REACH = 80;
const VALUE = String.raw`(${DIGITS}{1,3}|[a-z]{1,5}|[A-Z]{1,4}|[ء-ي]ـ?)`;
const BARE = new RegExp(String.raw`(${DIGITS}{1,3})(?![\p{L}\p{N}/%°º]|,\p{Nd}{3})`, "uy");
const DECIMAL = new RegExp(String.raw`\.(${DIGITS}{1,3})(?![\p{L}\p{N}/%])`, "uy");
const BRACKET = new RegExp(
  String.raw`\( ?${VALUE} ?\)|${VALUE}\)|['‘’](${DIGITS}{1,3})['‘’]|(${DIGITS}{1,3})[°º]`,
  "uy",
);
const SPACE = /[\p{Zs}\p{Cf}\t]{0,3}/uy;
/** The word before a citation and the sign after it, without what belongs to the citation. */
const WORD_BEFORE = /([^\s(]{1,30}?)(?:['’]s)?([,،]| ?\()?(?: ?operative| ?ال)?$/u;
/** As in "paragraph 2 MARPOL" and "paragraph 2 in MARPOL". */
const BEFORE_NAME = /^\(?(?:(?:in|under|dans|en) )?\p{Lu}{2}/u;
/** The symbol of a document, such as "70/1" or "HM5.3", or a word that names one only with a capital. */
const SYMBOL = /[\p{Lu}\p{Nd}]\/\p{Nd}|\p{Lu}\p{Nd}{1,3}\.\p{Lu}?\p{Nd}|\s(?:Act|Law|Agenda)(?!\p{L})/u;
/** All that stands before the citation in "Deletes paragraph 2". */
const FIRST_VERB = /^\p{Lu}\p{Ll}{1,20}\s{1,3}$/u;
const PLURAL = /s(?!\p{L})|ات|تين|تان/iu;
const QUOTATION = /[“«][^“”«»]*|"[^"]*"/gu;

/**
 * Returns the citations of a paragraph in all languages, in their order. `isAboutOther`: whether the paragraph may be about
 * another document, so that only words such as "above" show a citation to be the text's own. `languages`: first that of the
 * whole text.
 */
export function citationsIn(text: string, isAboutOther: boolean, languages: readonly CitationLanguage[]): Citation[] {
  // A word of several languages, such as "clause", is read in the most likely one.
  const found = likelyLanguages(text, languages)
    .flatMap((language) => foundIn(text, language))
    .sort((a, b) => a.start - b.start)
    .filter(({ start }, index, all) => start !== all[index - 1]?.start);
  if (found.length === 0) return [];
  const isQuoted = new Uint8Array(text.length);
  for (const { 0: words, index } of text.matchAll(QUOTATION)) isQuoted.fill(1, index, index + words.length);
  const documentAt = isAboutOther ? 0 : firstDocumentIn(text);
  const citations: Citation[] = [];
  let tail = "";
  // The words after the last of several citations also apply to those before it.
  for (const [index, { start, end, language, isSub, numbers }] of [...found.entries()].reverse()) {
    const [next, following] = [citations.at(-1), found[index + 1]];
    if (following && following.start < end) continue;
    const gap = following && following.start - end < REACH ? evenSpaces(text.slice(end, following.start)) : ".";
    const isPart = next !== undefined && language.link.test(gap);
    const isWhole = !isSub && next?.isSub === true && next.parent === null && /^[,،]? *(?:ال)?$/u.test(gap);
    const head = plainSpaces(text.slice(Math.max(0, start - REACH), start));
    const isAfterOther = language.foreign.test(head);
    const before = text.slice(Math.max(0, start - REACH, found[index - 1]?.end ?? 0), start);
    const isAfterName = !(before.length === start && FIRST_VERB.test(before)) && mayEndWithName(before);
    const isDoubtful = documentAt < start || isAfterOther || isAfterName || language.back.test(head);
    const isJoined = isPart || isWhole;
    if (!isJoined) tail = text.slice(end, end + REACH);
    const said = isJoined && next.owner !== "own" ? next : ownerBy(tail, language, isDoubtful);
    const mayShare = next !== undefined && (next.owner !== "own" || next.annex) && language.and.test(gap);
    let { owner } = said;
    if (owner === "own" && (isQuoted[start] || (mayShare && !isJoined))) owner = "unsure";
    else if (owner === "unsure" && isAfterOther) owner = "other";
    citations.push({ language, isSub, numbers, owner, annex: said.annex, parent: isPart ? next : null });
    if (isWhole) next.parent = citations.at(-1)!;
  }
  return citations.reverse();
}

/** Returns where a text first names another document; infinity if it does not. */
export function firstDocumentIn(text: string): number {
  const patterns = [SYMBOL, ...CITATION_LANGUAGES.map(({ document }) => document)];
  return Math.min(...patterns.map((pattern) => pattern.exec(text)?.index ?? Infinity));
}

/** Whether the words before a citation end as in "MARPOL", "Agenda 21", "the Harbour Pact (" or "section 4,". */
function mayEndWithName(typed: string): boolean {
  const [, word, sign] = WORD_BEFORE.exec(plainSpaces(typed)) ?? [];
  if (word === undefined || !/[\p{L}\p{Nd}]/u.test(word) || /[.:;]$/u.test(word)) return false;
  if (/[,،]/u.test(sign ?? "") || /\p{Nd}/u.test(word)) return true;
  // A verb or a common word has a capital at the start of a sentence.
  const isCommon = CITATION_LANGUAGES.some(({ common }) => word.length > 1 && word.replace(common, "").length < 2);
  return /\p{Lu}/u.test(word) && !isCommon && !opensParagraph(word);
}

/** `typed`: the words after a citation. */
function ownerBy(typed: string, language: CitationLanguage, isDoubtful: boolean): Owner {
  const tail = plainSpaces(typed);
  if (language.here.test(tail) || language.thisAnnex.test(tail)) return { owner: "own", annex: null };
  if (language.thisText.test(tail)) return { owner: "own", annex: 0 };
  const annex = language.annex.exec(tail);
  if (annex) {
    const rest = tail.slice(annex[0].length);
    const isOwn = language.thisText.test(rest) || language.here.test(rest);
    const owner = isOwn ? "own" : language.annexOf.test(rest) ? "other" : isDoubtful ? "unsure" : "own";
    return { owner, annex: ordinalOf(annex[1]) };
  }
  if (language.of.test(tail)) return { owner: "other", annex: null };
  const isOfOther = CITATION_LANGUAGES.some(({ of }) => of.test(tail));
  const isNear = isOfOther || language.near.test(tail) || language.ofLater.test(tail) || BEFORE_NAME.test(tail);
  return { owner: isDoubtful || isNear ? "unsure" : "own", annex: null };
}

function foundIn(text: string, language: CitationLanguage): Found[] {
  return [...text.matchAll(language.keyword)].flatMap(({ 0: word, index: start }) => {
    const isSub = language.sub.test(word);
    const head = text.slice(Math.max(0, start - REACH), start);
    // In "(see paragraph 2)", the bracket is not that of the number.
    const mayClose = isSub || head.lastIndexOf("(") <= head.lastIndexOf(")");
    const numbers: CitedNumber[] = [];
    // After a plural, the list is open until the number that follows a word such as "and".
    let isOpen = PLURAL.test(word);
    let isLast = false;
    for (let at: number | null = start + word.length; at !== null && numbers.length < MAX_NUMBERS;) {
      const parts = partsAt(text, at, mayClose);
      const end: number = parts.at(-1)?.end ?? at;
      const tail = plainSpaces(text.slice(end, end + REACH));
      if (end === at || language.unit.test(tail)) break;
      const separator: string | undefined = matchAt(language.separator, text, end)?.[0];
      at = separator === undefined ? null : end + separator.length;
      const goesOn = at !== null && partsAt(text, at, mayClose).length > 0;
      const isBeforeWord =
        !goesOn && /^[\p{L}\p{Sc}]/u.test(tail) && !language.here.test(tail) && !language.of.test(tail);
      const [{ shape }, first] = [parts.at(-1)!, numbers[0]?.parts.at(-1)];
      const hasOtherShape = shape !== "bracket" && shape !== first?.shape;
      numbers.push({ parts, isDoubtful: first !== undefined && (hasOtherShape || (isBeforeWord && !isOpen)) });
      isOpen &&= !isLast;
      isLast = /[^\s,،]/u.test(separator ?? "");
    }
    const end = numbers.at(-1)?.parts.at(-1)!.end;
    return end === undefined ? [] : { language, isSub, numbers, start, end };
  });
}

function partsAt(text: string, from: number, mayClose: boolean): Part[] {
  const parts: Part[] = [];
  const take = (pattern: RegExp, shape: Part["shape"], start: number): boolean => {
    const [typed, ...values] = matchAt(pattern, text, start) ?? [];
    if (!typed) return false;
    // French writes "2.1)".
    const hasBracket = shape === "decimal" && mayClose && text[start + typed.length] === ")";
    parts.push({ value: values.find(Boolean)!, shape, start, end: start + typed.length + Number(hasBracket) });
    return true;
  };
  for (let end = from; parts.length < MAX_PARTS; end = parts.at(-1)!.end) {
    const start = end + matchAt(SPACE, text, end)![0].length;
    const isTaken =
      parts.length === 0
        ? (mayClose && take(BRACKET, "bracket", start)) || take(BARE, "bare", start) || take(BRACKET, "bracket", start)
        : take(DECIMAL, "decimal", end) || take(BRACKET, "bracket", start);
    if (!isTaken) break;
  }
  return parts;
}
