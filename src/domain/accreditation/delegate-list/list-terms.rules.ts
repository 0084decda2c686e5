import type { Locale } from "../../../platform/graphql/locale.js";
import { foldCountryName } from "../../conference/countries/find-countries.rules.js";

/** What a column of a list of delegates contains. */
export type ColumnContent =
  "DELEGATION" | "NAME" | "FIRST_NAME" | "LAST_NAME" | "FUNCTION" | "EMAIL" | "LANGUAGE" | "OTHER";
export type FunctionName = "HEAD" | "ALTERNATE" | "DELEGATE" | "ADVISER";

/** Headings in English, French, Spanish and Arabic. A heading that is not here is a question for the user. */
const HEADINGS: Readonly<Record<ColumnContent, string>> = {
  DELEGATION: `country|country code|country name|code|iso|state|member state|delegation|organisation|organization
    |country or organisation|country or organization
    |pays|code pays|état|état membre|délégation|pays ou organisation
    |país|código de país|estado|estado miembro|delegación|organización|país u organización
    |الدولة|البلد|الدولة العضو|الوفد|المنظمة|الدولة أو المنظمة`,
  NAME: `name|full name|delegate|participant|name of delegate|name of participant
    |family name and first name|last name and first name|surname and first name|surname and given names
    |nom|nom complet|nom et prénom|nom et prénoms|nom et prénom(s)
    |nombre|nombre completo|nombre y apellido|nombre y apellidos|nombres y apellidos|participante
    |الاسم|الاسم الكامل|الاسم واللقب|اسم المندوب|اسم المشارك`,
  FIRST_NAME: `first name|first names|given name|given names|forename|prénom|prénoms|nombre de pila|nombres
    |الاسم الأول|الاسم الشخصي`,
  LAST_NAME: `last name|surname|family name|nom de famille|apellido|apellidos|اللقب|اسم العائلة|الاسم العائلي`,
  FUNCTION: `function|role|function in the delegation|role in the delegation|fonction|rôle
    |fonction dans la délégation|función|función en la delegación|الصفة|الصفة في الوفد`,
  EMAIL: `email|e-mail|mail|email address|e-mail address|courriel|mél|adresse électronique|adresse e-mail|adresse email|adresse mail
    |adresse courriel|courrier électronique|correo electrónico|correo|correo-e|dirección de correo electrónico|dirección de correo
    |البريد الإلكتروني|عنوان البريد الإلكتروني|الإيميل`,
  LANGUAGE: `language|preferred language|working language|language of correspondence|langue|langue préférée|langue de travail
    |langue de correspondance|idioma|lengua|idioma preferido|idioma de trabajo|اللغة|اللغة المفضلة|لغة العمل|لغة المراسلة`,
  OTHER: `problem|no|nr|n°|number|numéro|número|رقم|الرقم
    |remarks|remark|notes|note|comments|comment|observations|remarques|commentaires|observaciones|notas|comentarios|ملاحظات
    |phone|telephone|mobile|téléphone|teléfono|الهاتف
    |gender|sex|mr/ms|sexe|civilité|sexo|tratamiento|الجنس
    |date of birth|passport|passport number|date de naissance|passeport|fecha de nacimiento|pasaporte|تاريخ الميلاد|جواز السفر`,
};

/** Functions in the same languages. Similar words are left out on purpose: a guess could give somebody the vote. */
const FUNCTIONS: Readonly<Record<FunctionName, string>> = {
  HEAD: `head|head of delegation|HoD|chef|cheffe|chef de délégation|cheffe de délégation|chef de la délégation
    |cheffe de la délégation|chef(fe) de délégation|chef(fe) de la délégation
    |jefe|jefa|jefe de delegación|jefa de delegación|jefe/a de delegación
    |jefe de la delegación|jefa de la delegación|jefe/a de la delegación
    |رئيس|رئيسة|رئيس الوفد|رئيسة الوفد`,
  ALTERNATE: `alternate|alternate delegate|suppléant|suppléante|suppléant(e)|délégué suppléant|déléguée suppléante|suplente
    |delegado suplente|delegada suplente|مناوب|مناوبة|مندوب مناوب|مندوبة مناوبة`,
  DELEGATE: "delegate|délégué|déléguée|délégué(e)|delegado|delegada|delegado/a|مندوب|مندوبة",
  ADVISER: "adviser|advisor|conseiller|conseillère|conseiller(ère)|asesor|asesora|asesor/a|مستشار|مستشارة",
};

const LANGUAGES: Readonly<Record<`${Locale}`, string>> = {
  AR: "ar|ara|Arabic|arabe|العربية|عربي",
  EN: "en|eng|English|anglais|inglés|الإنجليزية|الإنكليزية|إنجليزي|إنكليزي",
  FR: "fr|fra|fre|French|français|francés|الفرنسية|فرنسي",
  ES: "es|sp|spa|esp|Spanish|espagnol|español|castellano|الإسبانية|إسباني",
};

/** A name in four languages is shorter. Looking up the parts of a megabyte would take seconds. */
const LONGEST_TERM = 400;

const LANGUAGE_BY_TERM = index(LANGUAGES);
const CONTENT_BY_HEADING = index(HEADINGS);
const FUNCTION_BY_TERM = index(FUNCTIONS);

/** Returns what a column with this heading contains; null if the heading is not known. */
export function contentOf(heading: string): ColumnContent | null {
  return agreedMeaning(heading, (part) => CONTENT_BY_HEADING.get(foldTerm(part)) ?? null);
}

/** Returns the function that a text names; null if it is not exactly one of the four. */
export function functionOf(text: string): FunctionName | null {
  return agreedMeaning(text, (part) => FUNCTION_BY_TERM.get(foldTerm(part)) ?? null);
}

/** Returns the working language that a name or a tag such as fr-CA means; null if it is not exactly one of the four. */
export function languageOf(text: string): Locale | null {
  const name = text.replace(/^([a-z]{2})[-_]\w{2,3}$/i, "$1");
  return agreedMeaning(name, (part) => LANGUAGE_BY_TERM.get(foldTerm(part)) ?? null) as Locale | null;
}

/**
 * Returns what a text means, or what all its parts mean if they agree: bilingual lists write “Pays / Country” and
 * “Suisse (Switzerland)”.
 */
export function agreedMeaning<Meaning>(text: string, find: (part: string) => Meaning | null): Meaning | null {
  const whole = find(text);
  if (whole !== null || text.length > LONGEST_TERM) return whole;
  const parts = text.split(/[/|()\n]|\s[-–—]\s/).filter((part) => part.trim() !== "");
  const meanings = new Set(parts.map(find));
  return meanings.size === 1 ? [...meanings][0]! : null;
}

/** Returns the same for spellings that differ in case, accents, articles or the order of words, as for countries. */
export function foldTerm(text: string): string {
  return foldCountryName(text);
}

function index<Meaning extends string>(terms: Readonly<Record<Meaning, string>>): ReadonlyMap<string, Meaning> {
  const entries = Object.entries<string>(terms) as [Meaning, string][];
  return new Map(
    entries.flatMap(([meaning, list]) => list.split("|").map((term) => [foldTerm(term), meaning] as const)),
  );
}
