import { expect, it } from "@jest/globals";
import { differingFigures } from "../../common/figures/figures.js";
import type { Locale } from "../../common/figures/number-words.js";

/** Each text begins with its language. */
function differences(original: string, translation: string): string[][] {
  const wording = (text: string) => ({ locale: text.slice(0, 2) as Locale, text: text.slice(3) });
  const { onlyInOriginal, onlyInTranslation } = differingFigures(wording(original), wording(translation));
  return [onlyInOriginal, onlyInTranslation];
}

it.each([
  [12, "twelve", "douze", "doce", "اثنا عشر"],
  [17, "Seventeen", "dix-sept", "diecisiete", "سبعةَ عشرَ"],
  [21, "twenty-first", "vingt et unième", "vigésima primera", "الحادية والعشرين"],
  [35, "thirty-five", "trente-cinq", "treinta y cinco", "بخمسة وثلاثين"],
  [60, "sixty", "soixante", "sesenta", "وستين"],
  [71, "seventy-one", "soixante et onze", "setenta y uno", "واحد وسبعون"],
  [90, "ninety", "quatre-vingt-dix", "noventa", "للتسعين"],
  [199, "a hundred and ninety-nine", "cent quatre-vingt-dix-neuf", "ciento noventa y nueve", "مائة وتسعة وتسعون"],
  [1100, "eleven hundred", "mille cent", "mil cien", "ألف ومئة"],
  [2500, "two thousand five hundred", "deux mille cinq cents", "dos mil quinientas", "ألفان وخمسمائة"],
  [300000, "three hundred thousand", "trois cent mille", "trescientos mil", "ثلاثمائة ألف"],
  [1200000, "one million two hundred thousand", "1,2 million", "un millón doscientos mil", "مليون ومائتا ألف"],
  [3e9, "3 billion", "trois milliards", "tres mil millones", "٣ مليارات"],
  [1234567.5, "1,234,567.5", "1\u202f234\u202f567,5", "1.234.567,50", "١٬٢٣٤٬٥٦٧٫٥"],
  [1500, "1,500", "1 500", "1.500", "1,500"],
  ["60%", "sixty per cent", "60\u00a0%", "sesenta por ciento", "٦٠ في المائة"],
])("reads %s in all languages", (value, en, fr, es, ar) => {
  for (const text of [`EN ${en}`, `FR ${fr}`, `ES ${es}`, `AR ${ar}`]) {
    expect([text, differences(`EN ${value}`, text)]).toEqual([text, [[], []]]);
    expect(differences("EN 8", text)).toEqual([["8"], [text.slice(3).replace(/^a /, "")]]);
  }
});

it.each([
  ["EN within three months", "FR dans les six mois", ["three"], ["six"]],
  ["EN within three months", "AR في غضون شهرين", ["three"], ["شهرين"]],
  ["EN within one year", "ES en dos años", ["one"], ["dos"]],
  ["EN soon", "FR dans neuf mois", [], ["neuf"]],
  ["EN the second reading", "FR la première lecture", ["second"], ["première"]],
  ["EN 1,500 officers", "FR 1,500 agents", ["1,500"], ["1,500"]],
  ["EN 60% of the members", "ES 60 miembros", ["60%"], ["60"]],
  ["EN A/RES/70/1", "FR A/RES/71/1", ["70"], ["71"]],
  ["EN 5 days, 5 nights", "FR quelques jours", ["5"], []],
])("warns about %s against %s", (original, translation, lost, added) => {
  expect(differences(original, translation)).toEqual([lost, added]);
});

it.each([
  ["EN We help one another", "FR Nous nous aidons"],
  ["EN Training is needed", "ES Hace falta una formación"],
  ["EN new equipment", "FR un matériel neuf"],
  ["EN once the dos are known, seize it", "FR dès que tout est connu, dans son dos"],
  ["EN both countries", "FR les deux pays"],
  ["EN the two countries", "AR البلدين"],
  ["EN third parties", "ES terceros"],
  ["EN a two-thirds majority", "AR بأغلبية الثلثين"],
  ["EN 1 month", "AR شهر"],
  ["EN on Monday I am not there", "AR لست هناك يوم الاثنين"],
  ["EN Extend I-24/7", "AR توسيع المنظومة"],
  ["EN COVID-19", "AR كوفيد-١٩"],
  ["EN sixty (60) days", "FR 60 jours"],
  ["EN 10 to 20%", "FR de 10 % à 20 %"],
  ["EN 20%", "AR ٪٢٠"],
  ["EN between two thousand and three thousand", "FR entre 2 000 et 3 000"],
  ["ES entre treinta y cuarenta", "AR بين ثلاثين وأربعين"],
  ["EN paragraphs two, three and four", "FR paragraphes 2, 3 et 4"],
  ["EN thousands of cases", "AR آلاف الحالات"],
  ["EN the 21st century", "FR le XXIe siècle"],
  ["EN at 2:00 p.m. on 1/3/2027", "FR à 14 h le 01.03.2027"],
])("gives no warning for %s against %s", (original, translation) => {
  expect(differences(original, translation)).toEqual([[], []]);
});
