import { placedWordsOf, type PlacedWord, plainOf } from "../../../platform/kernel/excerpt.js";
import type { Json } from "../../../platform/kernel/json.js";
import { ERASED } from "../../erased.rules.js";

const TITLES = /^(?:(?:[HS]\. ?E\.|(?:Amb|Ambassador|Dr|Dra|Hon|M|Mme|Mr|Mrs|Ms|Prof|Sr|Sra)\.?) +)+/i;
/** What people add to a name: a nickname in quotation marks, or their country in brackets or after a slash. */
const ADDITIONS = /\([^)]*\)|\[[^\]]*\]|["“«][^"”»]*["”»]|[/|].*/g;
const BETWEEN_WORDS = /^(?:[\s'’\-\u2010\u2011]{1,4}|\.)$/;
const AFTER_INITIAL = /^\.[\s\-\u2010\u2011]{1,3}$/;
const ARABIC = /\p{Script=Arabic}/u;
const ARABIC_PARTICLE = /^[وف]?[بلك]?$/;
const WITHOUT_SPACES = /^[\p{Script=Han}\p{Script=Hangul}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}]+$/u;
/** What stands in place of erased names is no name. */
const NO_NAME = /^(?:erased|anonymised|\P{L}*\p{L}?\P{L}*)$/u;
const LANGUAGE = /^(?:ar|en|es|fr)$/;

type JsonObject = { readonly [key: string]: Json };

/** One way to write a name. */
interface Form {
  readonly words: readonly string[];
  /** For each word, whether the name itself has punctuation before it. */
  readonly followsMarks: readonly boolean[];
  /** The bracket or quotation mark at its end. */
  readonly tail: string;
}

/** Finds the name of a person as whole words: in any case, with or without accents and titles, also family name first. */
export class Name {
  /** The longest comes first. */
  private readonly forms: readonly Form[];
  /** Those of the shortest form. */
  private readonly words: readonly string[];

  constructor(private readonly written: string) {
    const plain = written.replaceAll(ADDITIONS, " ").trim();
    const shorter = [written.replace(TITLES, ""), plain, plain.replace(TITLES, "")].map(formOf);
    const forms = [formOf(written), ...shorter.filter(({ words }) => words.length > 1)];
    const distinct = new Map(forms.map((form) => [form.words.join(" "), form]));
    this.forms = [...distinct].flatMap(([words, form]) => (NO_NAME.test(words) ? [] : form));
    this.words = this.forms.at(-1)?.words ?? [];
  }

  /** Returns where a text has the name, from its start to its end. */
  placesIn(text: string): Omit<PlacedWord, "word">[] {
    const plain = plainOf(text);
    if (this.words.length === 0 || !this.words.every((word) => plain.includes(word))) return [];
    if (WITHOUT_SPACES.test(this.written))
      return placedWordsOf(text, new RegExp(this.written, "gu")).map(({ start, end }) => ({ start, end }));
    const all = placedWordsOf(text);
    const places: Omit<PlacedWord, "word">[] = [];
    for (let index = 0; index < all.length; index++) {
      const form = this.forms.find((candidate) => this.isAt(candidate, all, index, text));
      if (!form) continue;
      const [{ start }, { end }] = [all[index]!, all[(index += form.words.length - 1)]!];
      places.push({ start, end: end + (text.startsWith(form.tail, end) ? form.tail.length : 0) });
    }
    return places;
  }

  /** Returns the strings of a value that have the name. */
  wordingsIn(value: Json): string[] {
    if (typeof value === "string") return this.placesIn(value).length > 0 ? [value] : [];
    return typeof value === "object" && value !== null
      ? Object.values<Json>(value as JsonObject).flatMap((part) => this.wordingsIn(part))
      : [];
  }

  /** Whether a code, such as that of a region, has a word of the name. */
  isInCode(code: string): boolean {
    return code.split("_").some((word) => this.words.includes(word.toLowerCase()));
  }

  /** Replaces the name in all strings of a value. Keys and all else stay. */
  eraseIn(value: Json): Json {
    if (typeof value === "string") return this.eraseInText(value);
    if (typeof value !== "object" || value === null) return value;
    if (Array.isArray(value)) return value.map((part: Json) => this.eraseIn(part));
    const object = value as JsonObject;
    if (isByLanguage(object)) return this.eraseInWordings(object);
    const erased = Object.fromEntries(Object.entries(object).map(([key, part]) => [key, this.eraseIn(part)]));
    for (const [key, translations] of Object.entries(object)) {
      const originalKey = key === "translations" ? "text" : key.replace(/_translations$/, "");
      const original = object[originalKey];
      if (typeof original !== "string" || !isByLanguage(translations)) continue;
      const { original: erasedOriginal, ...others } = this.eraseInWordings({ original, ...translations });
      Object.assign(erased, { [originalKey]: erasedOriginal, [key]: others });
    }
    return erased;
  }

  /**
   * A translation in another script spells the name in a way that nobody can know, so the erased original replaces it. Without
   * an original, half of the wordings must have the name. An original is never replaced.
   */
  private eraseInWordings(wordings: Readonly<Record<string, string>>): Record<string, string> {
    const { original } = wordings;
    const named = this.wordingsIn(original ?? wordings);
    const isCertain = named.length * 2 >= (original === undefined ? Object.keys(wordings).length : 1);
    const erase = (text: string): string => {
      const erased = this.eraseInText(text);
      const hidesName = ARABIC.test(text) !== ARABIC.test(this.written) && !erased.includes(ERASED);
      return isCertain && hidesName ? this.eraseInText(named[0]!) : erased;
    };
    return Object.fromEntries(Object.entries(wordings).map(([key, text]) => [key, erase(text)]));
  }

  private eraseInText(text: string): string {
    const ends = this.placesIn(text);
    const kept = [...ends, { start: text.length }].map(({ start }, index) => text.slice(ends[index - 1]?.end, start));
    return kept.join(ERASED);
  }

  private isAt(form: Form, all: readonly PlacedWord[], index: number, text: string): boolean {
    const { words, followsMarks } = form;
    const run = all.slice(index, index + words.length);
    if (run.length < words.length) return false;
    // Somebody called Will or May is not in "will" or "may".
    if (words.length === 1 && /^\p{Ll}+$/u.test(run[0]!.word) && /\p{Lu}/u.test(this.written)) return false;
    const gapBefore = (place: number): string => text.slice(all[place - 1]?.end, all[place]?.start);
    // Paul Martin is not in "Anna Martin, Paul Weber".
    const isOtherName = (place: number, gap: string): boolean =>
      gap.trim() === "" && /^\p{Lu}/u.test(all[place]?.word ?? "") && !TITLES.test(`${all[place]!.word} `);
    const [before, after] = [index - 1, index + words.length];
    const isJoined = (offset: number, own: number): boolean => {
      const gap = gapBefore(index + offset);
      if (BETWEEN_WORDS.test(gap) || (run[offset - 1]!.word.length <= 2 && AFTER_INITIAL.test(gap))) return true;
      if (own > 0) return followsMarks[own]! && gap.length <= 5;
      return /^, *$/.test(gap) && !(isOtherName(before, gapBefore(index)) && isOtherName(after, gapBefore(after)));
    };
    // One Arabic word with a letter before it is often another word.
    const isSame = (word: string, own: string, offset: number): boolean =>
      word === own ||
      (offset === 0 && words.length > 1 && word.endsWith(own) && ARABIC_PARTICLE.test(word.slice(0, -own.length)));
    const plain = run.map(({ word }) => plainOf(word));
    const beginsWith = (first: number): boolean =>
      plain.every((word, offset) => {
        const own = (first + offset) % words.length;
        return isSame(word, words[own]!, offset) && (offset === 0 || isJoined(offset, own));
      });
    return words === this.words ? words.some((_, first) => beginsWith(first)) : beginsWith(0);
  }
}

function formOf(written: string): Form {
  const placed = placedWordsOf(written);
  return {
    words: placed.map(({ word }) => plainOf(word)),
    followsMarks: placed.map(({ start }, index) => !BETWEEN_WORDS.test(written.slice(placed[index - 1]?.end, start))),
    tail: /[)\]"”»]?$/.exec(written)![0],
  };
}

function isByLanguage(value: Json): value is Record<string, string> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  return Object.entries(value).every(([key, text]) => LANGUAGE.test(key) && typeof text === "string");
}
