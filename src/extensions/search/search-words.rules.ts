import { type NamedDelegation, nameReader } from "../../domain/conference/countries/written-names.rules.js";
import { placedWordsOf, type PlacedWord } from "../../platform/kernel/excerpt.js";
import { otherFormsOf, withoutArabicParticles } from "./word-forms.rules.js";

/** A word of a search, with all that can stand for it in a result. */
export interface SearchWord {
  readonly word: string;
  /** Other words whose forms count too. */
  readonly spellings: readonly string[];
  /** Other words that count as they are. */
  readonly exact: readonly string[];
  /** The parts of a symbol to which the word belongs, in capitals, without dots and between slashes: "/AFR/R6/". */
  readonly symbol: string | null;
  /** The delegation to whose name the word belongs. */
  readonly proposerId: string | null;
}

const ELIDED = /^([cdjlmnst]|qu|jusqu|lorsqu|puisqu)$/i;
const ARABIC_PARTICLE = /^(و|ف|[وف]?([بلك]|[بك]?ال|لل))ـ*$/;
/** "R.6", "A 2", or parts with a slash between them. */
const SYMBOL = /[\p{L}\p{N}]\/[\p{L}\p{N}]|\b[RA]\.? ?\d+\b/iu;

/** Returns the different words of a search. `proposers`: the delegations whose names are recognised. */
export function readSearch(search: string, proposers: readonly NamedDelegation[] = []): SearchWord[] {
  const text = search.replaceAll("ʼ", "'").replace(/(?<=\p{Script=Arabic}ـ*)(?=[a-z\d])/giu, " ");
  const all = placedWordsOf(text);
  const meaningful = all.filter((one) => !isAttached(text, one));
  const names = namesIn(text, all, proposers);
  const words = (meaningful.length > 0 ? meaningful : all).map((one): SearchWord => {
    const compounds = compoundsWith(text, all, all.indexOf(one));
    const forms = [one.word, ...compounds].map(otherFormsOf);
    return {
      word: one.word,
      spellings: [...compounds, ...forms.flatMap(({ spellings }) => spellings)],
      exact: forms.flatMap(({ exact }) => exact),
      symbol: SYMBOL.test(text) ? symbolAt(text, one) : null,
      proposerId: names.find(({ start, end }) => start < one.end && one.start < end)?.delegationId ?? null,
    };
  });
  return [...new Map(words.map((one) => [JSON.stringify(one), one])).values()];
}

/** A result need not have the "l" of "l'accès", the "s" of "Kenya's", or an Arabic particle that was typed apart. */
function isAttached(text: string, { word, start, end }: PlacedWord): boolean {
  return (
    (ELIDED.test(word) && /^['’]\p{L}/u.test(text.slice(end))) ||
    (/^s$/i.test(word) && /\p{L}['’]$/u.test(text.slice(0, start))) ||
    ARABIC_PARTICLE.test(word)
  );
}

/** Returns the word joined with its neighbours, because "co-operation", "cyber crime" and "U.N." are also written as one. */
function compoundsWith(text: string, words: readonly PlacedWord[], index: number): string[] {
  const isJoined = (second: number, gap: RegExp): boolean => {
    const [a, b] = [words[second - 1], words[second]];
    return Boolean(a && b && gap.test(text.slice(a.end, b.start)) && /^\p{Script=Latin}+$/u.test(a.word + b.word));
  };
  let [first, last] = [index, index];
  while (isJoined(first, /^[-.\u2010\u2011]$/)) first--;
  while (isJoined(last + 1, /^[-.\u2010\u2011]$/)) last++;
  const pairs = [index, index + 1]
    .filter((second) => isJoined(second, /^ $/))
    .map((second) => words.slice(second - 1, second + 1))
    .filter((pair) => pair.every(({ word }) => word.length > 2));
  return [...(first < last ? [words.slice(first, last + 1)] : []), ...pairs].map((parts) =>
    parts.map(({ word }) => word).join(""),
  );
}

/** A corrigendum or a motion leads to its text. */
function symbolAt(text: string, { start }: PlacedWord): string | null {
  const written = [...text.matchAll(/(?:\b[RA]\.? (?=\d)|[a-z\d./-])+/gi)].find(
    ({ 0: one, index }) => index <= start && start < index + one.length,
  );
  const parts = written?.[0]
    .toUpperCase()
    .replace(/[. ]/g, "")
    .replace(/\/(CORR|MOTION)\d+$/, "");
  return parts ? `/${parts}/`.replace(/\/+/g, "/") : null;
}

interface PlacedName {
  readonly delegationId: string | null;
  readonly start: number;
  readonly end: number;
}

function namesIn(text: string, words: readonly PlacedWord[], delegations: readonly NamedDelegation[]): PlacedName[] {
  if (delegations.length === 0) return [];
  const readName = nameReader(delegations);
  const names: PlacedName[] = [];
  for (const { word, end } of words) {
    if (end <= (names.at(-1)?.end ?? 0)) continue;
    for (const start of new Set([word, ...withoutArabicParticles(word)].map((rest) => end - rest.length))) {
      const name = readName(text.slice(start));
      if (!name) continue;
      names.push({ delegationId: name.delegationId, start, end: start + name.written.length });
      break;
    }
  }
  return names;
}
