import { normalizeText, textProblem, withoutInvisible } from "../../platform/kernel/text.js";
import type { ProblemKind } from "./enrolment-problems.rules.js";

const NAME_LENGTH = 200;
/** Letters that Unicode does not take apart, and what people type instead. */
const PLAIN_LETTERS: Readonly<Record<string, string>> = {
  ı: "i",
  ł: "l",
  ø: "o",
  đ: "d",
  ß: "ss",
  ة: "ه",
  ى: "ي",
  ی: "ي",
  ک: "ك",
};

/** What lists have instead of a name that is not known yet, in the form of `looseName()`. */
const PLACEHOLDERS = new Set(
  `n/a|n.n.|n/d|s/o|s/n|tba|tbc|tbd|t.b.a.|t.b.c.|t.b.d.|to be announced|to be confirmed|to be determined|to be decided|to be advised
  |to be named|to be nominated|unknown|not known|not available|none|null|undefined|vacant|pending|no name|name|same as above|ditto|idem|total
  |à confirmer|à déterminer|à désigner|à préciser|à définir|inconnu|inconnue|néant|en attente|non communiqué
  |por confirmar|por determinar|por designar|por definir|a confirmar|desconocido|pendiente|vacante|sin nombre
  |غير معروف|غير محدد|غير متوفر|لا يوجد|شاغر|يحدد لاحقا|سيحدد لاحقا|لم يحدد بعد|قيد التأكيد`
    .split("|")
    .map(looseName),
);

/** Returns why a text cannot be the name of one new person; null if it can. */
export function newNameProblem(name: string): ProblemKind | null {
  if (isPlaceholder(name)) return "NAME_PLACEHOLDER";
  return /[?\ufffd]/.test(name) ? "NAME_QUESTION_MARK" : null;
}

/** Spreadsheets start their errors with #, in every language. */
export function isPlaceholder(text: string): boolean {
  if (text.length > NAME_LENGTH) return false;
  return !/\p{L}/u.test(text) || /^[#=]|^x{2,6}$/i.test(text) || PLACEHOLDERS.has(looseName(text));
}

/** Returns why a normalised text cannot be stored as a name; null if it can. */
export const nameProblem = (name: string): string | null => textProblem(name, NAME_LENGTH);

/** The forms in which a name is compared. */
export interface Spelling {
  readonly exact: string;
  readonly folded: string;
  readonly loose: string;
  /** Sorted, because people put the tone of a syllable on different letters. */
  readonly accents: string;
  readonly isVietnamese: boolean;
}

export function spellingOf(name: string): Spelling {
  const folded = foldName(name);
  return {
    exact: exactName(name),
    folded,
    loose: looseName(name),
    accents: (folded.normalize("NFD").match(/\p{M}/gu) ?? []).toSorted().join(""),
    isVietnamese: /[ơư\u1ea0-\u1ef9]/u.test(folded),
  };
}

/** Whether two names probably mean one person. In Vietnamese, other accents make another name, unless one has none. */
export function areSimilar(one: Spelling, other: Spelling): boolean {
  // “BANDA Ada” and “banda ada” have the same folded name, but not the same loose one.
  if (one.folded === other.folded) return true;
  if (one.loose !== other.loose) return false;
  return !(one.isVietnamese || other.isVietnamese) || !one.accents || !other.accents || one.accents === other.accents;
}

/** Returns the name as it is stored, apart from case and spaces. */
export function exactName(name: string): string {
  return normalizeText(name).replace(/\s+/g, " ").toLowerCase();
}

/**
 * Returns the same for all ways to type one spelling of a name. It ignores case, spaces, invisible characters, the kind of
 * apostrophe or hyphen, and the vowel signs and stretching of Arabic.
 */
export function foldName(name: string): string {
  return withoutInvisible(normalizeText(name))
    .replace(/[‘’‛ʼʻ`´′]/gu, "'")
    .replace(/\p{Pd}/gu, "-")
    .replace(/[\u064b-\u0652\u0670]|\u0640/gu, "")
    .replace(/\s+/g, " ")
    .trim()
    .toLowerCase();
}

/**
 * Returns the same for spellings that probably mean one person. It also ignores accents, punctuation, the variants of Arabic
 * letters, and a family name that is put first, as in “Banda, Ada” and “BANDA Ada”. Any other order counts, because Ali Hassan
 * and Hassan Ali are two people.
 */
function looseName(name: string): string {
  const [, family, given] =
    /^([^,]+),([^,]+)$/.exec(name) ?? /^((?:\p{Lu}[\p{Lu}'’-]+ )+)(.*\p{Ll}.*)$/u.exec(name) ?? [];
  return foldName(family ? `${given} ${family}` : name)
    .normalize("NFKD")
    .replace(/(?<=[\p{sc=Latin}\p{sc=Greek}\p{sc=Arabic}])\p{M}+|'/gu, "")
    .replace(/[ıłøđßةىیک]/gu, (letter) => PLAIN_LETTERS[letter]!)
    .replace(/[\s\p{P}]+/gu, " ")
    .replace(/(?<=(?:^| )عبد) /gu, "")
    .trim();
}
