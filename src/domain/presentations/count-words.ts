import type { StoredPollResult } from "./poll.entity.js";

/** A word is shown only if this many people wrote it. A word of one person is a single answer, and can reveal who that is. */
const MIN_PEOPLE = 2;
const MAX_WORDS = 100;

/** A word in the answer of one person. */
interface Mention {
  readonly person: number;
  /** Without what is only decoration: punctuation around it, invisible characters, short vowels. */
  readonly spelling: string;
  /** Its letters and digits, in lower case and with their accents. */
  readonly letters: string;
}

/**
 * Counts the people for each word, most frequent first. `answers`: the words of each person. The usual spellings of a
 * word count together. This is not left to the database, where `lower()` and the order depend on the locale.
 *
 * It ignores capitals, punctuation, spaces, missing accents and the usual variants of Arabic spelling, but tells ñ from
 * n, "pêche" from "péché", "1.5" from "15", and "C" from "C++". The spelling that is shown reveals nobody: of those
 * that two people share, it has most accents; if no two agree, it is the accented word in lower case.
 */
export function countWords(answers: readonly (readonly string[])[]): StoredPollResult[] {
  const mentions = answers.flatMap((words, person) =>
    words.map(spellingOf).map((spelling) => ({ person, spelling, letters: lettersOf(spelling) })),
  );
  const written = mentions.filter(({ spelling }) => spelling !== "");
  return groupBy(written, ({ letters }) => withoutAccents(letters))
    .flatMap(splitByAccents)
    .filter((word) => peopleOf(word) >= MIN_PEOPLE)
    .map((word) => ({ label: labelOf(word), count: peopleOf(word) }))
    .sort((a, b) => b.count - a.count || compare(a.label, b.label))
    .slice(0, MAX_WORDS);
}

/** Invisible characters, and of Arabic the tatweel and the marks of vowels and recitation. */
const DECORATION =
  /[\p{Default_Ignorable_Code_Point}\p{Cf}\u0640]|[\u0610-\u061a\u064b-\u0652\u0656-\u065f\u0670\u06d6-\u06ed]/gu;
/** From the first letter or digit to the last, with the signs of "C++", "C#" and "100%". */
const WORD = /[\p{L}\p{N}](?:.*[\p{L}\p{N}])?\p{M}*(?: ?%|[+#]+)?/u;

function spellingOf(written: string): string {
  const text = written
    .replaceAll(/['‘ʼ´`]/g, "’")
    .normalize("NFKC")
    .replaceAll(DECORATION, "")
    .normalize("NFC")
    .replaceAll(/[٠-٩۰-۹]/g, (digit) => String(digit.charCodeAt(0) % 16))
    .replaceAll("٪", "%")
    .replaceAll(/\p{Pd}/gu, "-")
    .replaceAll(/\s+/g, " ")
    .trim();
  // An answer without letters, such as an emoji, stays as it is.
  return WORD.exec(text)?.[0] ?? text;
}

/** Letters that people write for each other. The last two Arabic ones come from Persian and Urdu keyboards. */
const SAME_LETTERS: Readonly<Record<string, string>> = {
  œ: "oe",
  æ: "ae",
  أ: "ا",
  إ: "ا",
  آ: "ا",
  ٱ: "ا",
  ة: "ه",
  ى: "ي",
  ی: "ي",
  ک: "ك",
};

/** Spaces, hyphens and apostrophes do not count, except between digits: "1.5" is not "15". */
function lettersOf(spelling: string): string {
  if (!WORD.test(spelling)) return spelling;
  return spelling
    .toLowerCase()
    .replaceAll(/(?<=(\d)?)[^\p{L}\p{N}\p{M}%+#&]+(?=(\d)?)/gu, (_gap, before, after) => (before && after ? "." : ""))
    .replaceAll(/./gu, (letter) => SAME_LETTERS[letter] ?? letter);
}

/** Removes the accents of French and Spanish. The tilde stays, because ñ is a letter of its own: "año" is not "ano". */
const withoutAccents = (text: string): string =>
  text
    .normalize("NFD")
    .replaceAll(/[\u0300-\u0302\u0308\u0327]/g, "")
    .normalize("NFC");

/** With more ways to put accents on the same letters, the rest stay apart. It limits the cost of the comparisons. */
const MAX_READINGS = 8;

/**
 * Accents may be missing, but different accents make different words: "pêche" and "péché". A spelling that fits several
 * words counts for the most frequent.
 */
function splitByAccents(mentions: readonly Mention[]): Mention[][] {
  const forms = groupBy(mentions, ({ letters }) => letters).sort(
    (a, b) =>
      accentsOf(b[0]!.letters) - accentsOf(a[0]!.letters) ||
      b.length - a.length ||
      compare(a[0]!.letters, b[0]!.letters),
  );
  const words: Mention[][] = [];
  for (const form of forms) {
    const fitting = words.slice(0, MAX_READINGS).filter((word) => lacksOnlyAccents(form[0]!.letters, word[0]!.letters));
    const word = fitting.sort((a, b) => b.length - a.length)[0];
    if (word) word.push(...form);
    else words.push(form);
  }
  return words;
}

function lacksOnlyAccents(plainer: string, fuller: string): boolean {
  const full = [...fuller];
  return [...plainer].every((letter, index) => letter === full[index] || letter === withoutAccents(full[index] ?? ""));
}

/** Counts the letters that have a plainer form. */
const accentsOf = (text: string): number =>
  [...text].filter((letter) => letter !== withoutAccents(letter) || /[œæأإآةى’]/.test(letter)).length;

const gapsOf = (text: string): number => text.match(/[^\p{L}\p{N}\p{M}]/gu)?.length ?? 0;

/**
 * Chooses among the spellings that two people share the one with most accents. Capitals, too, need two people. If no two
 * agree, it is the spelling with the fewest spaces, hyphens and apostrophes, and then with most accents, in lower case.
 */
function labelOf(mentions: readonly Mention[]): string {
  const lowerCase = ({ spelling }: Mention): string => spelling.toLowerCase();
  const forms = groupBy(mentions, lowerCase);
  const shared = forms.filter((form) => peopleOf(form) >= MIN_PEOPLE);
  const byAccents = (a: string, b: string): number => accentsOf(b) - accentsOf(a);
  if (shared.length === 0) {
    const plain = mentions.map((one) => lowerCase(one).replaceAll(/(?<!\d)[^\p{L}\p{N}\p{M}%+#&’-]+/gu, " "));
    return plain.sort((a, b) => gapsOf(a) - gapsOf(b) || byAccents(a, b) || a.length - b.length || compare(a, b))[0]!;
  }
  const [form] = shared.sort((a, b) => {
    const [first, second] = [lowerCase(a[0]!), lowerCase(b[0]!)];
    return byAccents(first, second) || peopleOf(b) - peopleOf(a) || compare(first, second);
  }) as [Mention[]];
  const [usual] = groupBy(form, ({ spelling }) => spelling).sort(
    (a, b) => peopleOf(b) - peopleOf(a) || compare(b[0]!.spelling, a[0]!.spelling),
  ) as [Mention[]];
  return peopleOf(usual) >= MIN_PEOPLE ? usual[0]!.spelling : lowerCase(usual[0]!);
}

const peopleOf = (mentions: readonly Mention[]): number => new Set(mentions.map(({ person }) => person)).size;

const compare = (a: string, b: string): number => Number(a > b) - Number(a < b);

function groupBy(mentions: readonly Mention[], keyOf: (mention: Mention) => string): Mention[][] {
  const groups = new Map<string, Mention[]>();
  for (const mention of mentions) {
    const key = keyOf(mention);
    if (!groups.get(key)?.push(mention)) groups.set(key, [mention]);
  }
  return [...groups.values()];
}
