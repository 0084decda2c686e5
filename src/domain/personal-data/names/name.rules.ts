import { placedWordsOf, type PlacedWord, plainOf } from "../../../platform/kernel/excerpt.js";
import type { Json } from "../../../platform/kernel/json.js";
import { ERASED } from "../../erased.rules.js";

const TITLES = /^(?:(?:[HS]\. ?E\.|(?:Amb|Ambassador|Dr|Dra|Hon|M|Mme|Mr|Mrs|Ms|Prof|Sr|Sra)\.?) +)+/i;
const BETWEEN_WORDS = /^[\s,.'’\-\u2010\u2011]{1,4}$/;
const ARABIC = /\p{Script=Arabic}/u;
const ARABIC_PARTICLE = /^[وف]?[بلك]?$/;
const WITHOUT_SPACES = /^[\p{Script=Han}\p{Script=Hangul}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Thai}]+$/u;
/** What stands in place of erased names is no name. */
const NO_NAME = /^(?:erased|anonymised|\P{L}*\p{L}?\P{L}*)$/u;
const LANGUAGE = /^(?:ar|en|es|fr)$/;

type JsonObject = { readonly [key: string]: Json };

/** Finds the name of a person as whole words: in any case, with or without accents and titles, also family name first. */
export class Name {
  private readonly words: readonly string[];

  constructor(private readonly written: string) {
    const short = placedWordsOf(written.replace(TITLES, ""));
    const words = (short.length > 1 ? short : placedWordsOf(written)).map(({ word }) => plainOf(word));
    this.words = NO_NAME.test(words.join(" ")) ? [] : words;
  }

  /** Returns where a text has the name, from its start to its end. */
  placesIn(text: string): Omit<PlacedWord, "word">[] {
    const plain = plainOf(text);
    if (this.words.length === 0 || !this.words.every((word) => plain.includes(word))) return [];
    if (WITHOUT_SPACES.test(this.written))
      return placedWordsOf(text, new RegExp(this.written, "gu")).map(({ start, end }) => ({ start, end }));
    const all = placedWordsOf(text);
    const places: Omit<PlacedWord, "word">[] = [];
    for (let index = 0; index + this.words.length <= all.length; index++) {
      const run = all.slice(index, index + this.words.length);
      if (!this.isWrittenAs(run, text)) continue;
      places.push({ start: run[0]!.start, end: run.at(-1)!.end });
      index += run.length - 1;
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

  /** A wording in another script spells the name in a way that nobody can know, so one that had the name replaces it. */
  private eraseInWordings(wordings: Readonly<Record<string, string>>): Record<string, string> {
    const [found] = this.wordingsIn(wordings);
    const erase = (text: string): string => {
      const erased = this.eraseInText(text);
      const hidesName = ARABIC.test(text) !== ARABIC.test(this.written) && !erased.includes(ERASED);
      return found !== undefined && hidesName ? this.eraseInText(found) : erased;
    };
    return Object.fromEntries(Object.entries(wordings).map(([key, text]) => [key, erase(text)]));
  }

  private eraseInText(text: string): string {
    const ends = this.placesIn(text);
    const kept = [...ends, { start: text.length }].map(({ start }, index) => text.slice(ends[index - 1]?.end, start));
    return kept.join(ERASED);
  }

  private isWrittenAs(run: readonly PlacedWord[], text: string): boolean {
    const { words, written } = this;
    // Somebody called Will or May is not in "will" or "may".
    if (words.length === 1 && /^\p{Ll}+$/u.test(run[0]!.word) && /\p{Lu}/u.test(written)) return false;
    if (run.some(({ start }, index) => index > 0 && !BETWEEN_WORDS.test(text.slice(run[index - 1]!.end, start))))
      return false;
    const plain = run.map(({ word }) => plainOf(word));
    // One Arabic word with a letter before it is often another word.
    const isSame = (word: string, own: string, index: number): boolean =>
      word === own ||
      (index === 0 && words.length > 1 && word.endsWith(own) && ARABIC_PARTICLE.test(word.slice(0, -own.length)));
    return words.some((_, first) =>
      plain.every((word, index) => isSame(word, words[(first + index) % words.length]!, index)),
    );
  }
}

function isByLanguage(value: Json): value is Record<string, string> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  return Object.entries(value).every(([key, text]) => LANGUAGE.test(key) && typeof text === "string");
}
