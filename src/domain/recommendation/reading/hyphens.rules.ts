const WORD = /[\p{L}\p{M}]+(?:-\n?[\p{L}\p{M}]+)*/gu;
const setOf = (words: string): Set<string> => new Set(words.split(/\s+/));
const FIRST_PARTS = setOf(
  `non self well ill cross long short high low vice post anti quasi follow sous ci là au peut celui celle ceux celles
  twenty thirty forty fifty sixty seventy eighty ninety two three five third half age gender middle small large above
  vingt trente quarante cinquante soixante quatre dix demi nord sud arrière político técnico teórico`,
);
const LAST_PARTS = setOf(
  `based building making related term level income wide up oriented driven specific sharing scale time led owned free friendly
  sensitive responsive raising saharan ci là même mêmes dessus dessous après delà
  appropriate effective efficient centred centered affected resilient resistant intensive laundering terrorism border range
  purpose reaching seekers enforcement sized year quality risk weapon weapons cadre cadres clé clés`,
);
/** What follows a first part within one word, as in "long-er" and "post-pone". */
const WORD_END =
  /^(?:e[dr]s?|est|ing|ly|ness|fold|al|aux|i?èmes?|pon\p{L}*|light\p{L}*|ways?|cip\p{L}*|cri\p{L}*|tor\p{L}*|cune?|tres?|ssi|tou?r|teurs?)$/u;
/** What comes before a last part within one word, as in "in-effective". */
const WORD_STARTS = setOf("in un ine co mis ar en empha re inter trans cyber bio mari");
/** Words that form other words without a hyphen, as in "with-out" and "frame-work". */
const CLOSED_PARTS = setOf(
  `with there where here over under inter intra trans through further more some every work works force fore able less ship ships
  line lines holder holders guard guards house land life peace cyber counter multi base bases stream selves mark marks hood
  entre contre pour sobre contra para ante tout toute quel bien fois mente tion tions`,
);

/** The words of a text in lower case: compounds whole, and their parts. Words that a line end divides do not count. */
export function spellingsOf(text: string): Set<string> {
  const words = text.toLowerCase().replace(/[‐‑]/gu, "-").match(WORD) ?? [];
  return new Set([...new Set(words)].flatMap((word) => (word.includes("\n") ? [] : [word, ...word.split("-")])));
}

/** A guess about a hyphen at the end of a line, and the word as typed: "secre-tariat". */
export interface HyphenGuess {
  readonly kind: "HYPHEN_REMOVED" | "HYPHEN_KEPT";
  readonly typed: string;
}

/**
 * Decides the hyphen at the end of a line. Returns null if it surely belongs to the word. The spelling elsewhere in the text
 * decides first, then the usual parts of compounds, then whether both parts are words of the text.
 */
export function guessHyphen(line: string, next: string, spellings: ReadonlySet<string>): HyphenGuess | null {
  const start = /[\p{L}\p{M}-]+$/u.exec(line.slice(-40, -1))?.[0];
  const end = /^\p{Ll}[\p{L}\p{M}-]*/u.exec(next)?.[0];
  if (start === undefined || end === undefined) return null;
  const [first, last, typed] = [start.toLowerCase(), end.toLowerCase(), `${start}-${end}`];
  if (spellings.has(first + last)) return { kind: "HYPHEN_REMOVED", typed };
  const isCompound =
    spellings.has(`${first}-${last}`) ||
    (FIRST_PARTS.has(first) && !WORD_END.test(last)) ||
    (LAST_PARTS.has(last) && !WORD_STARTS.has(first)) ||
    /-./.test(first + last) ||
    !/\p{Ll}$/u.test(start);
  if (isCompound) return null;
  const areWords = [first, last].every((part) => part.length > 3 && spellings.has(part) && !CLOSED_PARTS.has(part));
  return { kind: areWords ? "HYPHEN_KEPT" : "HYPHEN_REMOVED", typed };
}
