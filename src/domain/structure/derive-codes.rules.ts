/** Returns the initials of a title, such as ACHNCB for "15th Annual Conference of Heads of National Central Bureaus". */
export function seriesCodeFor(title: string, taken: ReadonlySet<string>): string {
  const words = wordsOf(title).filter((word) => !SMALL_WORDS.has(word));
  const initials = words.length > 1 ? words.map((word) => word[0]).join("") : (words[0] ?? "");
  const stem = initials.length > 1 ? initials.slice(0, 6) : "CONF";
  return firstFree(taken, (attempt) => (attempt === 0 ? stem : `${stem}${attempt + 1}`));
}

/** Returns for example ASIA_SOUTH_PACIFIC for "Asia and South Pacific". */
export function regionCodeFor(name: string, taken: ReadonlySet<string>): string {
  const joined = wordsOf(name)
    .filter((word) => !SMALL_WORDS.has(word))
    .join("_");
  const stem = joined.length > 1 ? joined.slice(0, 36) : "REGION";
  return firstFree(taken, (attempt) => (attempt === 0 ? stem : `${stem}_${attempt + 1}`));
}

/** Returns for example AFR for "Round table of Africa", and then AFRA, AFRB … */
export function roundTableCodeFor(title: string, taken: ReadonlySet<string>, length = 3): string {
  const word = wordsOf(title).find((one) => one.length > 1 && !SMALL_WORDS.has(one) && !OF_ALL_TITLES.has(one));
  const stem = word?.slice(0, length) ?? "RT";
  return firstFree(taken, (attempt) => stem + lettersOf(attempt));
}

const SMALL_WORDS = new Set(
  "A AN AND AT FOR IN OF ON THE TO D DE DES DU ET L LA LE LES SUR DEL EL LAS LOS Y".split(" "),
);
const OF_ALL_TITLES = new Set("ROUND TABLE RONDE MESA REDONDA REGIONAL REGIONALE PANEL".split(" "));

/** The words in Latin letters, in capitals without accents. Those with digits, such as "15th", are left out. */
function wordsOf(text: string): string[] {
  const plain = text.normalize("NFKD").replace(/\p{M}/gu, "").toUpperCase();
  return plain.split(/[^\p{L}\p{N}]+/u).filter((word) => /^[A-Z]+$/.test(word));
}

/** Returns "" for 0, then A … Z, AA … */
function lettersOf(number: number): string {
  return number === 0 ? "" : lettersOf(Math.floor((number - 1) / 26)) + String.fromCharCode(65 + ((number - 1) % 26));
}

function firstFree(taken: ReadonlySet<string>, candidate: (attempt: number) => string): string {
  for (let attempt = 0; ; attempt += 1) if (!taken.has(candidate(attempt))) return candidate(attempt);
}
