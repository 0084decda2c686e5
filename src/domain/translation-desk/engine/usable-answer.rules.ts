import type { Locale } from "../../../platform/graphql/locale.js";

export interface TranslationRequest {
  readonly text: string;
  readonly from: Locale;
  readonly to: Locale;
}

export interface Answer {
  readonly content: string;
  readonly finishReason: string | null;
}

/**
 * Returns the translation in a model's answer, or null if the answer is babble. It judges the form only: a fluent
 * sentence with another meaning passes.
 */
export function usableTranslation({ text, to }: TranslationRequest, { content, finishReason }: Answer): string | null {
  if (finishReason !== "stop") return null;
  const original = text.trim();
  const answer = unwrap(content.replaceAll("\r\n", "\n"), original);
  const isBabble =
    !hasPlausibleLength(answer, original) ||
    !answer.isWellFormed() ||
    CONTROL_CHARACTER.test(answer) ||
    DEBRIS.some((pattern) => pattern.test(answer) && !pattern.test(original)) ||
    (hasLoop(answer) && !hasLoop(original)) ||
    hasWrongScript(answer, original, to) ||
    isInOtherLanguage(answer, to) ||
    (REFUSAL.test(answer) && !REFUSAL.test(original)) ||
    isUnchanged(answer, original);
  return isBabble ? null : answer;
}

const CONTROL_CHARACTER = /(?![\n\t])\p{Cc}/u;
/** Broken bytes and overrides of the direction, thoughts without an end, and tokens of a chat template. */
const DEBRIS = [/[\uFFFD\u202D\u202E]/, /<think>/, /<\|\w+\|>|<(start|end)_of_turn>/];
const REFUSAL =
  /^(I['’]m sorry|I am sorry|Sorry|I apologize)?[,. ]*(but )?(I (cannot|can['’]t|am unable to) (help|assist|translate|comply|fulfill?)|as an AI)\b/i;
const QUOTED = /^(?:"([^"]*)"|“([^“”]*)”|«([^«»]*)»)$/;
const FENCED = /^```(?:[\w-]*\n)?([^]*?)```$/;
const INTRODUCTION = /^[^\n]{0,60}(translation|traduction|traducción|ترجمة)[^\n]{0,40}:\n/i;

/** Removes what models put around a translation, unless the author has written the same. */
function unwrap(content: string, original: string): string {
  // Some chat templates open the block themselves, so that the answer has only its end.
  let answer = (original.includes("</think>") ? content : content.split("</think>").at(-1)!).trim();
  if (!/:\s*\n/.test(original)) answer = answer.replace(INTRODUCTION, "").trim();
  if (!original.startsWith("```")) answer = answer.replace(FENCED, "$1").trim();
  if (!/^["“«„'‘]/.test(original)) answer = answer.replace(QUOTED, "$1$2$3").trim();
  return answer;
}

/** The margins are for short texts: an acronym of one language can be six words in another. */
function hasPlausibleLength(answer: string, original: string): boolean {
  const hasContent = wordsOf(answer).length > 0 || wordsOf(original).length === 0;
  const isInRange = answer.length <= 3 * original.length + 60 && answer.length >= original.length / 3 - 20;
  return answer !== "" && hasContent && isInRange;
}

/** Finds the same words four times in a row, or the same letters ten times. */
function hasLoop(text: string): boolean {
  const words = wordsOf(text.toLowerCase()).filter((word) => /\p{L}/u.test(word));
  return /( (?:\S+ ){0,19}\S+)\1{3}(?= )/u.test(` ${words.join(" ")} `) || /(\p{L}{1,8})\1{9}/u.test(text);
}

function hasWrongScript(answer: string, original: string, to: `${Locale}`): boolean {
  const thirdScript = answer.match(/(?![\p{scx=Latin}\p{scx=Arabic}\p{sc=Common}])\p{L}/gu) ?? [];
  if (thirdScript.some((letter) => !original.includes(letter))) return true;
  const script = to === "AR" ? /\p{sc=Arabic}/u : /\p{sc=Latin}/u;
  const names = new Set(wordsOf(original).filter((word) => !isCommonWord(word)));
  const words = wordsOf(answer).filter((word) => /\p{L}/u.test(word) && !names.has(word));
  return words.filter((word) => script.test(word)).length < words.length / 2;
}

/** Frequent words that only one of the languages has. */
const OWN_WORDS: Readonly<Record<string, RegExp>> = {
  EN: /^(the|and|of|to|is|are|that|this|with|for|but|not|cannot|i|you|we|it|please)$/,
  FR: /^(et|est|sont|des|du|une|pour|dans|avec|pas|je|ne|nous|vous|ce|cette|qui|mais|aux?)$/,
  ES: /^(el|los|las|del|una|para|con|por|pero|esto|esta|puedo|lo|su|sus|como|más)$/,
};

/** A few words of another language may be a name or a quotation. */
function isInOtherLanguage(answer: string, to: `${Locale}`): boolean {
  const words = wordsOf(answer.replaceAll(/"[^"]*"|“[^”]*”|«[^»]*»/g, " ").toLowerCase());
  const countIn = (pattern: RegExp): number => words.filter((word) => pattern.test(word)).length;
  const own = OWN_WORDS[to];
  return own !== undefined && Object.values(OWN_WORDS).some((other) => countIn(other) >= 3 + 2 * countIn(own));
}

/** True if most of the original has come back as it was. Less may be a quotation in the reader's language. */
function isUnchanged(answer: string, original: string): boolean {
  const plain = (words: readonly string[]): string => ` ${words.join(" ").toLowerCase()} `;
  const answered = plain(wordsOf(answer));
  const sentences = original.split(/[.!?؟]\s|\n/).filter(isSentence);
  const kept = sentences.map(wordsOf).filter((words) => answered.includes(plain(words)));
  return kept.flat().length > wordsOf(original).length / 2;
}

/** Names, figures and one or two words can be the same in two languages. */
function isSentence(text: string): boolean {
  const words = wordsOf(text).filter((word) => /\p{L}/u.test(word));
  const isShouted = /^(\p{Lu}+ ){3}\p{Lu}/u.test(text) && text === text.toUpperCase();
  return isShouted || (words.length > 2 && words.filter(isCommonWord).length >= 2);
}

function isCommonWord(word: string): boolean {
  return /^[\p{Ll}\p{sc=Arabic}][\p{Ll}\p{Lo}\p{Lm}\p{M}]*$/u.test(word);
}

/** Without addresses and mentions, which no translation changes. */
function wordsOf(text: string): string[] {
  const parts = text.split(/\s+/).filter((part) => !/@|:\/\/|^www\./.test(part));
  return parts.join(" ").match(/[\p{L}\p{M}\p{N}]+/gu) ?? [];
}
