import type { Locale } from "../../../platform/graphql/locale.js";
import { ARABIC_ORDINALS } from "../numbering.rules.js";
import { REFERENCE_WORDS } from "../references/reference-words.rules.js";

/** What tells a reference to the text itself from one to another document, beyond `REFERENCE_WORDS`. */
interface CitationWords {
  /** Further words for a paragraph. Several languages can have the same. */
  readonly clause: string;
  /** Within a word for a paragraph: it means a sub-paragraph. */
  readonly sub: string;
  /** After a reference: it means this text. */
  readonly here: string;
  /** What a text calls itself after "this". */
  readonly self: string;
  readonly documents: string;
  /** Between a reference and a document to which it may belong. */
  readonly within: string;
  /** Before a reference: it goes on with something that was named before. */
  readonly back: string;
  /** Words that may stand beside a reference and say nothing about its document. */
  readonly filler: string;
  /** Frequent words, which show the language of a sentence. */
  readonly common: string;
}

const WORDS: Readonly<Record<`${Locale}`, CitationWords>> = {
  EN: {
    clause: String.raw`(?:sub-?)?clauses?|sub paragraphs?|numerals?|par\.`,
    sub: "sub",
    here: "(?:herein)?(?:above|below)|hereof",
    self: "(?:draft )?(?:resolution|decision|recommendation|declaration|text|document)",
    documents: `(?:resolution|decision|article|rule|regulation|convention|charter|constitution|statute|agreement|protocol|declaration|document|chapter|directive|code|guideline|contract|covenant|pact|decree|ordinance)s?|treaty|(?:the|its|that) (?:report|plan|strategy)`,
    within: "in|from|to|under",
    back: "in particular|particularly|especially|notably|specifically|whose|which|where|their",
    filler: "operative|respectively|inclusive|the|in",
    common: "the|of|and|to|in|that|with|for|under|see",
  },
  FR: {
    clause: String.raw`clauses?|paras?\.`,
    sub: "sous|alinéa",
    here: "ci[-‑ ](?:dessus|dessous|après|avant)|plus (?:haut|bas)|supra|infra",
    self: "projet|résolution|décision|recommandation|déclaration|texte|document",
    documents: `(?:résolution|décision|article|règle|règlement|convention|charte|constitution|statut|accord|protocole|déclaration|document|chapitre|directive|code|traité|loi|décret|contrat|pacte)s?|(?:le|du|son|ce) (?:rapport|plan)|la stratégie`,
    within: "dans|à|au",
    back: "en particulier|notamment|dont|qui|où|leurs?",
    filler: "du dispositif|respectivement|inclus|les?|la|l['’]|aux?|à|en|dans",
    common: "les?|la|l(?=['’])|du|des?|et|à|aux?|dans|que|voir",
  },
  ES: {
    clause: String.raw`cláusulas?|subapartados?|subincisos?|numeral(?:es)?|para?\.`,
    sub: "sub|apartado|inciso|numeral",
    here: "supra|infra|anterior(?:es)?|siguientes?|precedentes?|(?:de )?más (?:arriba|abajo|adelante)",
    self: "proyecto|resolución|decisión|recomendación|declaración|texto|documento",
    documents: `(?:resoluci|decisi|convenci|constituci|declaraci)(?:ón|ones)|(?:artículo|regla|reglamento|convenio|carta|estatuto|protocolo|documento|capítulo|directiva|código|tratado|decreto|contrato|pacto)s?|ley(?:es)?|(?:d?el|su|ese) (?:acuerdo|informe|plan)|la estrategia`,
    within: "en|a|al",
    back: "en particular|especialmente|en especial|cuyos?|que en",
    filler: "de la parte dispositiva|respectivamente|el|l[oa]s?|en",
    common: "el|la|l[oa]s|del?|y|al|en|que|véase",
  },
  AR: {
    clause: String.raw`فقرت(?:ه|ها)`,
    sub: "فرعي",
    here: "أعلاه|أدناه|السابقة|التالية",
    self: "القرار|المقرر|التوصية|الإعلان|النص|الوثيقة",
    documents: `[وف]?(?:[بك]?ال|لل|[بل])?(?:قرار|مقرر|مادة|اتفاقية|اتفاق|ميثاق|دستور|لوائح|لائحة|معاهدة|بروتوكول|إعلان|وثيقة|قانون|مرسوم)(?:ات|ها?)?|[وب]?النظام (?:الأساسي|الداخلي)|[وب]?(?:التقرير|الخطة)`,
    within: "في|الواردة في",
    back: "و?لا ?سيما|و?ب?خاصة|و?خصوصا",
    filler: "من المنطوق|في",
    common: "في|من|على|إلى",
  },
};

export type CitationLanguage = ReturnType<typeof compile>;

/** The patterns expect `plainSpaces()`, except `keyword` and `separator`, which are matched in the typed text. */
export const CITATION_LANGUAGES = (["EN", "FR", "ES", "AR"] as const).map(compile);

/** Returns the languages, first the one whose common words a text has most. Equal ones keep their order. */
export function likelyLanguages(
  text: string,
  languages: readonly CitationLanguage[] = CITATION_LANGUAGES,
): CitationLanguage[] {
  return languages
    .map((language) => ({ language, count: text.match(language.common)?.length ?? 0 }))
    .sort((a, b) => b.count - a.count)
    .map(({ language }) => language);
}

function compile(locale: `${Locale}`) {
  const { paragraph, annex, and, unit, of, to, present, foreign } = REFERENCE_WORDS[locale];
  const { clause, sub, here, self, documents, within, back, filler, common } = WORDS[locale];
  const word = (source: string): string => String.raw`(?<!\p{L})(?:${source})(?!\p{L})`;
  const fillers = String.raw`(?:[ ,،()]|(?<!\p{L})(?:${filler})(?:(?<=['’])|(?!\p{L}))){0,8}`;
  const after = (source: string): RegExp => new RegExp(`^${fillers}(?:${source})`, "iu");
  const article = String.raw`(?:[وبفل]?ال|لل)?`;
  const annexNumber = String.raw`[IVX]{1,5}|\p{Nd}{1,2}|${ARABIC_ORDINALS.join("|")}`;
  const thisText = String.raw`(?:${of}|${to}|de )\s?(?:${present})(?:(?<=present|presente|présent)e?|\s?(?:${self}))`;
  return {
    locale,
    keyword: new RegExp(String.raw`(?<![\p{sc=Latin}-])(?:${clause}|${paragraph})(?!\p{L})\p{Cf}?\s{0,4}`, "giu"),
    common: new RegExp(word(`${common}|${here}`), "giu"),
    sub: new RegExp(sub, "iu"),
    separator: new RegExp(String.raw`[,،]?\s{0,3}(?:and/or|${and})\s{0,3}|[,،]\s{0,3}|\s?[-‑–]\s?`, "iuy"),
    unit: new RegExp(`^(?:${unit}|[mb]ill[ioó]|مليون|مليار)`, "iu"),
    /** All that stands between two references, if the first is a part of the second. */
    link: after(String.raw`(?:${of}|de l['’]|de los)${fillers}${article}$`),
    /** The same, if both may belong to what follows. */
    and: after(`(?:${and})?${fillers}${article}$`),
    here: after(word(here)),
    thisText: after(String.raw`${thisText}(?! ?(?:${annex}))`),
    thisAnnex: after(String.raw`(?:${of})\s?(?:${present})e? ?(?:ال)?(?:${annex})`),
    annex: after(String.raw`(?:${of})\s?(?:the |ال)?(?:${annex})(?: (${annexNumber}))?(?!\p{L})`),
    of: after(of),
    annexOf: after(`${of}|${to}`),
    near: after(
      String.raw`${word("de|bis|ter|مكررا")}|d['’]|(?:${word(within)}${fillers}(?:\S{1,20} )?)?${word(documents)}`,
    ),
    /** A few words, then the document: ", second sentence, of the Charter". */
    ofLater: new RegExp(
      String.raw`^[,،]? ?(?:(?!${word(documents)})[^\s;:]{1,20} ){1,4}(?:${of})${fillers}(?:\S{1,20} ){0,2}${word(documents)}`,
      "iu",
    ),
    foreign: new RegExp(String.raw`(?<!\p{L})(?:${foreign})${fillers}${article}$`, "iu"),
    back: new RegExp(`${word(back)}${fillers}${article}$`, "iu"),
    document: new RegExp(
      String.raw`(?<!(?:this|present|cette|ce|présente?|est[ae]|presente|هذا|هذه)\s)${word(documents)}`,
      "iu",
    ),
  };
}
