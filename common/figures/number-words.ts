/** The same values as the enum `Locale` of the schema. */
export type Locale = "AR" | "EN" | "FR" | "ES";

/**
 * Each of them answers for the same value in the other text. Without an answer, a certain one gives a warning, a doubtful
 * one ("second", "neuf") only if the other text has such a figure too, and a hidden one ("a", "both") never.
 */
export type Certainty = "certain" | "doubtful" | "hidden";

export interface NumberWord {
  readonly value: number;
  readonly certainty: Certainty;
  /** Hundred, thousand and so on, by which the word multiplies the number before it. */
  readonly scale?: number;
  /** False for a word that is never part of a longer number. */
  readonly combines: boolean;
}

/** The form in which words are looked up: small letters, without accents, Arabic vowels, hamza and tatweel. */
export function plainForm(text: string): string {
  return text
    .toLowerCase()
    .normalize("NFD")
    .replace(/[\p{M}ـ]/gu, "");
}

/** Finds a word in its plain form, in Arabic also behind attached particles and the article. */
export function numberWord(word: string, locale: Locale): NumberWord | undefined {
  const words = (TABLES[locale] ??= tableOf(VOCABULARIES[locale]));
  if (locale !== "AR") return words.get(word);
  if (/^[وف]?لست$/.test(word)) return undefined; // "I am not", not "for six"
  const stems = [/^/, /^[وف]/, /^[وف]?[بلك]/, /^[وف]?([بك]?ال|لل)/].map((prefix) => word.replace(prefix, ""));
  // With the article, these are also Monday and "general".
  if (/ال(اثنين|عامين|عامان)$/.test(word)) return { value: 2, certainty: "doubtful", combines: false };
  const found = stems.map((stem) => words.get(stem)).find(Boolean);
  // Any noun has a dual, but plurals and other words end in the same way.
  return found ?? (/..(ين|ان|تي|تا|هما)$/.test(word) ? { value: 2, certainty: "hidden", combines: false } : undefined);
}

/** Spaces separate the values, and slashes the forms of one value. A value counts on from the last, unless = sets it. */
interface Vocabulary {
  readonly cardinals: string;
  readonly ordinals: string;
  readonly scales: string;
  /** Words that are a whole number by themselves. */
  readonly alone?: string;
  readonly hidden: string;
}

const ARABIC_HUNDREDS = ["ثلاث", "أربع", "خمس", "ست", "سبع", "ثمان", "تسع"].map(
  (unit, index) => `${index + 3}00=${unit}مائة/${unit}مئة`,
);

const VOCABULARIES: Record<Locale, Vocabulary> = {
  EN: {
    cardinals: `zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen
      seventeen eighteen nineteen twenty thirty forty fifty sixty seventy eighty ninety`,
    ordinals: `1=first second third fourth fifth sixth seventh eighth ninth tenth eleventh twelfth thirteenth fourteenth
      fifteenth sixteenth seventeenth eighteenth nineteenth twentieth thirtieth fortieth fiftieth sixtieth seventieth
      eightieth ninetieth`,
    scales: "100=hundred/hundredth 1e3=thousand 1e6=million 1e9=billion",
    hidden: `0=no/none/nobody 1=a/an/once/single/per 2=both/twice/double/pair/couple/either/neither 4=quarter 10=decade
      12=dozen 15=fortnight`,
  },
  FR: {
    cardinals: `zéro un/une deux trois quatre cinq six sept huit neuf dix onze douze treize quatorze quinze seize
      20=vingt/vingts trente quarante cinquante soixante septante huitante/octante nonante`,
    ordinals: `1=premier/première/unième deuxième/second/seconde troisième quatrième cinquième sixième septième huitième
      neuvième dixième onzième douzième treizième quatorzième quinzième seizième 20=vingtième trentième quarantième
      cinquantième soixantième`,
    scales: "100=cent/cents/centième 1e3=mille 1e6=million/millions 1e9=milliard/milliards",
    hidden: `0=aucun/aucune 1=seul/seule/unique 2=double 3=tiers 4=quart 6=semestre 10=dizaine/décennie 12=douzaine
      15=quinzaine 20=vingtaine 30=trentaine 100=centaine 1e3=millier`,
  },
  ES: {
    cardinals: `cero un/uno/una dos tres cuatro cinco seis siete ocho nueve diez once doce trece catorce quince dieciséis
      diecisiete dieciocho diecinueve veinte treinta cuarenta cincuenta sesenta setenta ochenta noventa
      21=veintiuno/veintiún/veintiuna veintidós veintitrés veinticuatro veinticinco veintiséis veintisiete veintiocho
      veintinueve 200=doscientos/doscientas trescientos/trescientas cuatrocientos/cuatrocientas quinientos/quinientas
      seiscientos/seiscientas setecientos/setecientas ochocientos/ochocientas novecientos/novecientas`,
    ordinals: `1=primer/primero segundo tercer/tercero cuarto quinto sexto séptimo octavo noveno décimo
      undécimo/decimoprimero duodécimo/decimosegundo decimotercero/decimotercer decimocuarto decimoquinto decimosexto
      decimoséptimo decimoctavo decimonoveno vigésimo trigésimo cuadragésimo quincuagésimo sexagésimo septuagésimo
      octogésimo nonagésimo centésimo`.replace(/(\p{L}+)o(?!\p{L})/gu, "$1o/$1a"),
    scales: "100=cien/ciento 1e3=mil 1e6=millón/millones",
    hidden: `0=ningún/ninguna/ninguno 1=solo/sola/único/única 2=ambos/ambas/doble/par 3=tercio 6=semestre
      10=decena/década/decenio 12=docena 15=quincena 100=centenar`,
  },
  AR: {
    cardinals: `صفر واحد/واحدة/واحدا/أحد/إحدى اثنان/اثنين/اثنتان/اثنتين/اثنا/اثني/اثنتا/اثنتي ثلاث/ثلاثة أربع/أربعة
      خمس/خمسة ست/ستة سبع/سبعة ثمان/ثماني/ثمانية تسع/تسعة عشر/عشرة 20=عشرون/عشرين ثلاثون/ثلاثين أربعون/أربعين
      خمسون/خمسين ستون/ستين سبعون/سبعين ثمانون/ثمانين تسعون/تسعين
      200=مائتان/مائتين/مائتا/مائتي/مئتان/مئتين/مئتا/مئتي ${ARABIC_HUNDREDS.join(" ")}
      2e3=ألفان/ألفين/ألفي 2e6=مليونان/مليونين/مليوني 2e9=ملياران/مليارين/ملياري`,
    ordinals: `1=أول/أولى/أولا/حادي/حادية ثاني/ثانية/ثان/ثانيا ثالث/ثالثة/ثالثا رابع/رابعة/رابعا خامس/خامسة/خامسا
      سادس/سادسة سابع/سابعة ثامن/ثامنة تاسع/تاسعة عاشر/عاشرة`,
    scales: "100=مائة/مئة 1e3=ألف/ألفا/آلاف 1e6=مليون/مليونا/ملايين 1e9=مليار/مليارات/بليون",
    alone: `2=${["دقيقت", "ساعت", "يوم", "أسبوع", "شهر", "سنت", "عام", "ثلث"].map((noun) => `${noun}ان/${noun}ين`).join("/")}`,
    hidden: "1=دقيقة/ساعة/يوم/أسبوع/شهر/سنة/عام/مرة 2=كلا/كلتا/ثلثا/ثلثي/عامي/يومي/شهري/معا 3=ثلث 4=ربع 10=عقد",
  },
};

/** Numbers that also mean "new", a room, or "thousands" without a count. */
const DOUBTFUL = /^(neuf|cuarto|cents|millions|milliards|millones|الاف|ملايين|مليارات)$/;

const TABLES: Partial<Record<Locale, ReadonlyMap<string, NumberWord>>> = {};

function tableOf({ cardinals, ordinals, scales, alone = "", hidden }: Vocabulary): Map<string, NumberWord> {
  const table = new Map<string, NumberWord>();
  const add = (list: string, describe: (value: number) => Partial<NumberWord>): void => {
    for (const [word, value] of entriesOf(list)) {
      const certainty = DOUBTFUL.test(word) ? "doubtful" : "certain";
      table.set(word, { value, certainty, combines: true, ...describe(value) });
    }
  };
  add(hidden, () => ({ certainty: "hidden", combines: false }));
  add(alone, () => ({ combines: false }));
  add(cardinals, (value) => (value === 1 ? { certainty: "hidden" } : value === 0 ? { certainty: "doubtful" } : {}));
  add(ordinals, (value) => (value <= 3 ? { certainty: "doubtful" } : {}));
  add(scales, (scale) => ({ scale }));
  return table;
}

/** Counts in ones, after a round ten from twenty on in tens, and after a hundred in hundreds. */
function entriesOf(list: string): [word: string, value: number][] {
  let value = -1;
  return (list.match(/\S+/g) ?? []).flatMap((entry) => {
    const [forms, given] = entry.split("=").reverse();
    value = given ? Number(given) : value + (value >= 100 ? 100 : value >= 20 && value % 10 === 0 ? 10 : 1);
    return forms!.split("/").map((form): [string, number] => [plainForm(form), value]);
  });
}
