import { type Certainty, type Locale, numberWord, type NumberWord, plainForm } from "./number-words.js";

export interface Figure {
  readonly written: string;
  /** The values that it can stand for, such as "1500" or "60%". */
  readonly readings: readonly string[];
  readonly certainty: Certainty;
}

/** Finds the numbers of a text, in digits and in words. */
export function readFigures(text: string, locale: Locale): Figure[] {
  const tokens = tokensOf(text, locale);
  const figures: Figure[] = [];
  for (let index = 0; index < tokens.length; index++) {
    const first = tokens[index]!;
    if (!first.number) continue;
    const { value, last } = readNumber(tokens, index, locale);
    const end = tokens[last]!.end;
    const after = plainForm(text.slice(end, end + 40));
    const percent = PERCENT_AFTER.exec(after)?.[0] ?? "";
    const percentWords = percent.match(/\p{L}+/gu)?.length ?? 0;
    const hasSignBefore =
      locale === "AR" && /(^|[^\p{Nd}])[%٪]$/u.test(text.slice(Math.max(0, first.start - 2), first.start));
    const isPercent = percent !== "" || hasSignBefore;
    const values = first.otherValue === undefined ? [value] : [value, (value / first.number.value) * first.otherValue];
    const readings = values.map((one) => `${Number(one.toPrecision(15))}${isPercent ? "%" : ""}`);
    if (RANGE_OF_PERCENT.test(after)) readings.push(`${value}%`);
    if (/^(:\d\d)?\s?p\.?m\b/.test(after)) readings.push(`${value + 12}`);
    const certainty = last > index || isPercent ? "certain" : certaintyOf(first.number, after);
    index = last + percentWords;
    const writtenEnd = percentWords > 0 ? tokens[index]!.end : end + percent.length;
    figures.push({ written: text.slice(first.start - Number(hasSignBefore), writtenEnd), readings, certainty });
  }
  return figures;
}

const PERCENT = String.raw`\s*(?:[%٪]|(?:per ?cent|pour ?cent|por ?cien(?:to)?|(?:في |ب)الما?ية)(?!\p{L}))`;
const PERCENT_AFTER = new RegExp(`^${PERCENT}`, "u");
/** In "10 to 20%", the first figure is a percentage too. */
const RANGE_OF_PERCENT = new RegExp(String.raw`^\s*(?:[-–]|\p{L}{1,3})\s*\p{Nd}[\p{Nd}.,٫]*${PERCENT}`, "u");
const TIME_AFTER =
  /^[\s-](minute|hour|day|week|month|year|heure|jour|semaine|mois|an|annee|minuto|hora|dia|semana|mes|ano)s?\b/;

/** Before a unit of time, an article may be a count, and "neuf" is one. */
function certaintyOf({ value, certainty, combines }: NumberWord, after: string): Certainty {
  if (!combines || !TIME_AFTER.test(after)) return certainty;
  return value === 9 ? "certain" : certainty === "hidden" ? "doubtful" : certainty;
}

interface Token {
  readonly start: number;
  readonly end: number;
  /** The plain form of a word; empty for digits. */
  readonly word: string;
  /** True if only a space or a hyphen separates it from the token before. */
  readonly isJoined: boolean;
  readonly number: NumberWord | undefined;
  /** The second reading of digits whose separator is ambiguous. */
  readonly otherValue?: number | undefined;
}

const WORD = String.raw`[\p{L}\p{M}]+`;
const GROUPED = String.raw`[1-9]\d{0,2}([ \u00a0\u202f\u2009,.٬])\d{3}(?:\1\d{3})*(?!\d)(?:[.,٫]\d+)?`;
const DECIMAL = String.raw`\d+[.,٫]\d+`;
const TOKEN = new RegExp(`${WORD}|${GROUPED}|${DECIMAL}|\\d+`, "gu");
/** Names such as I-24/7, G20 and COVID-19, addresses, and the minutes of a full hour. */
const NO_COUNT = /\b[A-Z]+[-‑]?\d[\d/]*|\b24\/7\b|https?:\S+|\d\s?[:h]\s?00\b/g;

function tokensOf(text: string, locale: Locale): Token[] {
  // Both rows of Arabic-Indic digits begin at a multiple of 16.
  const digits = text.replace(/[٠-٩۰-۹]/g, (digit) => String(digit.charCodeAt(0) % 16));
  // Dates and numbers of sections, such as 1.2.3, are read part by part.
  const western = digits.replace(/\b\d+\.\d{1,2}(\.\d+)+/g, (parts) => parts.replaceAll(".", "/"));
  const names = western.replace(NO_COUNT, (name) => name[0] + "_".repeat(name.length - 1));
  let previousEnd = 0;
  return [...western.matchAll(TOKEN)].map(({ 0: written, index: start }): Token => {
    const isJoined = /^([^\S\n]+|[-‐‑])$/.test(western.slice(previousEnd, start));
    const end = (previousEnd = start + written.length);
    if (!/^\d/.test(written)) {
      const word = plainForm(written);
      return { start, end, word, isJoined, number: numberWord(word, locale) ?? romanNumber(written) };
    }
    const [value, otherValue] = valuesOf(written, locale);
    const certainty = names[start] === "_" ? "hidden" : "certain";
    return { start, end, word: "", isJoined, number: { value: value!, certainty, combines: true }, otherValue };
  });
}

/** One comma or point before three digits separates thousands or decimals, depending on the language. */
function valuesOf(digits: string, locale: Locale): number[] {
  const whole = Number(digits.replace(/\D/g, ""));
  const separators = digits.match(/\D/g) ?? [];
  const last = separators.at(-1);
  if (!last || !".,٫".includes(last) || (separators[0] === separators[1] && separators[0] === last)) return [whole];
  const decimal = whole / 10 ** (digits.length - digits.lastIndexOf(last) - 1);
  if (!/^[1-9]\d{0,2}[.,]\d{3}$/.test(digits)) return [decimal];
  if (locale === "AR") return [whole, decimal];
  return [last === (locale === "EN" ? "," : ".") ? whole : decimal];
}

/** Centuries and chapters, up to XXXIX. */
function romanNumber(written: string): NumberWord | undefined {
  const [, tens, units] = /^(?=[XVI])(X{0,3})(IX|IV|V?I{0,3})e?$/.exec(written) ?? [];
  if (tens === undefined) return undefined;
  const value = 10 * tens.length + ["", "I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX"].indexOf(units!);
  return { value, certainty: "hidden", combines: false };
}

/** Reads the longest number that begins at a token. Returns its value and the index of its last token. */
function readNumber(tokens: readonly Token[], first: number, locale: Locale): { value: number; last: number } {
  let previous = tokens[first]!.number!;
  let last = first;
  let lastScale = previous.scale ?? Infinity;
  /** The finished thousands and millions, and what has been read since. */
  let [total, group] = previous.value >= 1000 && tokens[first]!.word ? [previous.value, 0] : [0, previous.value];
  while (previous.combines) {
    const index = /^(and|et|y|و)$/.test(tokens[last + 1]?.word ?? "") ? last + 2 : last + 1;
    const { word, number } = tokens[index] ?? {};
    if (!word || !number?.combines || !tokens.slice(last + 1, index + 1).every(({ isJoined }) => isJoined)) break;
    const hasAnd = index > last + 1 || (locale === "AR" && /^و(?!احد)/.test(word));
    const { value, scale } = number;
    if (scale && !hasAnd) {
      if (scale === 100) group = (group || 1) * 100;
      else if (scale > lastScale && total > 0) [total, group] = [(total + group) * scale, 0];
      else [total, group] = [total + (group || 1) * scale, 0];
      if (scale > 100 || total === 0) lastScale = scale;
    } else if (locale === "FR" && previous.value === 4 && value === 20 && !hasAnd) group += 76;
    else {
      // "Between two thousand and three thousand" has two numbers.
      const beginsAnother = hasAnd && tokens[index + 1]?.number?.scale === lastScale;
      const isAfterDigits = !tokens[last]!.word;
      if (beginsAnother || isAfterDigits || !continues(locale, previous.value, value, hasAnd)) break;
      group += value;
    }
    [previous, last] = [number, index];
  }
  return { value: total + group, last };
}

/** Whether a language adds a number word to the one before it, with or without "and" between them. */
function continues(locale: Locale, previous: number, next: number, hasAnd: boolean): boolean {
  if (previous >= 100) return next < previous && (locale === "EN" || hasAnd === (locale === "AR"));
  if (locale === "AR") return previous < 10 && (hasAnd ? next >= 20 && next < 100 : next === 10);
  if (previous === 0 || previous % 10 !== 0) return false;
  if (locale === "EN") return previous >= 20 && next < 10 && !hasAnd;
  if (locale === "ES") return next < 10 && (!hasAnd || previous >= 30);
  // The twenty is that of "quatre-vingt-dix".
  return next < (previous === 60 || previous === 20 ? 20 : 10) && (!hasAnd || next === 1 || next === 11);
}
