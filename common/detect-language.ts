type Locale = "AR" | "EN" | "ES" | "FR";
type Latin = Exclude<Locale, "AR">;

/** Frequent words. One that two languages share speaks for both, and so against the third. */
const WORDS: Readonly<Record<Latin, string>> = {
  EN: `a about add after again against agree all also an and any are as at be been before between but by can could data do does each
    first for from good has have how i if in into is it its may more must my need new no not of on one only or other our out
    please should send so some support than thanks that the their them there these they this to too two up us was we were what
    when which who will with without would yes you your`,
  FR: `à a au aussi aux avec avoir bien ce ces cet cette comme comment contre dans de des doit donc du elle en entre est et
    faire faut il ils je la le les leur leurs lutte ma mais merci mon ne ni non nos notre nous on ont ou oui par pas pays peut plus
    pour que quel quelle qui sa sans se ses si son sont sous sur texte tous tout un une vers vos votre vous y`,
  ES: `a al apoyo bien como con contra cuando datos de debe deben del desde dos el en entre es esta este esto gracias ha han
    hay la las le les lo los lucha muy ni no nos nuestra nuestro o para pero por puede que se ser si sin sobre son su sus
    texto todas todo todos un una y ya`,
};

/** Letters and endings that are usual in one language, or in two. Each pattern that fits a word counts as half a word. */
const SPELLINGS: Readonly<Record<Latin, readonly RegExp[]>> = {
  EN: [
    /w|k|th|sh|gh|oo|ee|oa|ea[^u]|^s[cpt]/,
    /..(ings?|ed|[^ao]y|ness|ships?|ful|ous|ers|ics?|izes?|ates?|acts?|ects?)$/,
    /ings?$|[^aeiou]ed$|[^aeiouh]y$|^wh|'(s|t|re|ll|ve)$/,
    /tion|[^aeiou][aeiou][cgmstv]e$/,
    /(tions?|ments?|[ae]nces?|[bcdfgkmpt]s?)$|ff|mm|pp|ss|tt|ph/,
  ],
  FR: [
    /[àâçèêëîïôùûœ]|^([cdjlmns]|qu)'/,
    /[àâçèêëîïôùûœé]|^([cdjlmns]|qu)'/,
    /^é|ée?s?$|eau|aux$|eu[rsx]|oi[rtsn]|ou[rvtj]|ais|(iques?|aires?|elles?|ez|ons|iers?|ismes?|tifs?|ux|[^t]ent)$/,
    /tion|[^aeiou][aeiou][cgmstv]e$/,
    /(tions?|ments?|[ae]nces?|[bcdfgkmpt]s?)$|ff|mm|pp|ss|tt|ph/,
  ],
  ES: [
    /[áíóúñ]/,
    /[áíóúñ]|cion(es|al)?$|dad(es)?$|mientos?$/,
    /..[ao]s?$/,
    /(ci[ao]s?|[ai]d[ao]s?|i[cv][ao]s?|[ae]ndo|mente|mos|ores|ar|aje|ntes?)$|[^q]ue[^s]|cua|j[aeo].|z[ao]/,
  ],
};

const FREQUENT = Object.entries(WORDS).map(([one, words]) => [one as Latin, new Set(words.split(/\s+/))] as const);
/** Mentions, addresses and symbols. */
const NAMES = /\S*[@/]\S*/g;

/**
 * Returns the language to suggest for an edit of `present`, which is stored as `expected`. That may be its author's correction,
 * so it stays unless the edit itself changes what is detected.
 */
export function suggestLanguage(text: string, expected: Locale, present = ""): Locale {
  const detected = detectLanguage(text, expected);
  return detected === detectLanguage(present, expected) ? expected : detected;
}

/**
 * Returns the language of a text, or `expected` while the words do not say. It answers at once and is small enough for every
 * form, so sending never waits for it. Latin letters are never taken for Arabic.
 */
export function detectLanguage(text: string, expected: Locale): Locale {
  return likeliestLanguage(text, expected, 1.2);
}

/** Returns the language of a text if that is clearly not `expected`, and otherwise null. A few words say too little. */
export function clearlyOtherLanguage(text: string, expected: Locale): Locale | null {
  const likeliest = likeliestLanguage(text, expected, 4);
  // A name or an abbreviation in Latin letters can be a whole Arabic title.
  const isFew = expected === "AR" && (text.slice(0, 2_000).match(/\p{Script=Latin}+/gu)?.length ?? 0) < 3;
  return likeliest === expected || isFew ? null : likeliest;
}

/** `headStart`: the points that `expected` has before the first word. A frequent word gives two. */
function likeliestLanguage(text: string, expected: Locale, headStart: number): Locale {
  const sample = text.slice(0, 2_000).normalize().replace(NAMES, " ").replaceAll("’", "'");
  const words: string[] = sample.match(/\p{Script=Latin}[\p{Script=Latin}']*/gu) ?? [];
  const arabicCount = sample.match(/[\u0621-\u0652]+/g)?.length ?? 0;
  if (arabicCount > 0 && arabicCount >= words.filter((word) => !/^\p{Lu}/u.test(word)).length) return "AR";
  if (words.length === 0) return expected;
  const isShouted = words.length > 1 && sample === sample.toUpperCase();
  const scoreOf = (language: Latin, frequent: ReadonlySet<string>): number =>
    words.reduce(
      (sum, written, index) => {
        const word = written.toLowerCase();
        if (!isShouted && /^\p{Lu}{2}/u.test(written)) return sum;
        if (frequent.has(word)) return sum + 2;
        if (FREQUENT.some(([, others]) => others.has(word))) return sum;
        // The name of a person or a place says little about the words around it.
        const weight = index > 0 && !isShouted && word !== written ? 0.3 : 1;
        return sum + weight * SPELLINGS[language].filter((pattern) => pattern.test(word)).length;
      },
      (language === expected ? headStart : 0) + (/[¿¡]/.test(sample) && language === "ES" ? 2 : 0),
    );
  const scores = FREQUENT.map(([language, frequent]) => ({ language, score: scoreOf(language, frequent) }));
  return scores.reduce((best, one) => (one.score > best.score ? one : best)).language;
}
