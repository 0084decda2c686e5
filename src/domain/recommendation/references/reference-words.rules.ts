import type { Locale } from "../../../platform/graphql/locale.js";

/** The words of one language, as alternatives of regular expressions. */
export interface Words {
  readonly paragraph: string;
  readonly annex: string;
  readonly section: string;
  /** Between the numbers of a list or range. */
  readonly and: string;
  /** After a number that is no reference although a list seems to go on: "paragraph 2, 30 days before". */
  readonly unit: string;
  /** Before the thing to which the cited part belongs. */
  readonly of: string;
  /** Like `of`, but only after an annex. */
  readonly to: string;
  /** After `of`: this text itself. */
  readonly present: string;
  /** Directly before the keyword, if it cites another document or the preamble. */
  readonly foreign: string;
}

/** Versions store the places of their references among those that these words find, so other words would misplace them. */
export const REFERENCE_WORDS: Readonly<Record<`${Locale}`, Words>> = {
  EN: {
    paragraph: String.raw`(?:sub-?)?para(?:graphs?|s?\.)`,
    annex: "annex(?:es)?",
    section: "sections?",
    and: "and|or|to|through",
    unit: "days|weeks|months|years|per cent",
    of: String.raw`of\s|thereof`,
    to: String.raw`to\s(?=the|its|this|resolution|document|that)|thereto`,
    present: "the present|this",
    foreign: String.raw`its|preambular|(?:article|rule|resolution|chapter)\s\S{1,30},`,
  },
  FR: {
    paragraph: String.raw`(?:sous-)?(?:paragraphes?|alinéas?)|par\.`,
    annex: "annexes?",
    section: "sections?",
    and: "et|ou|à",
    unit: "jours|semaines|mois|ans",
    of: String.raw`du\s(?!dispositif)|de(?:s\s|\sla\s|\sl['’](?=annexe|article|accord|acte|alinéa)|\s(?=s(?:a|on)\s|ce(?:t|tte)?\s|ladite))|dudit`,
    to: String.raw`à\s(?:la|l['’])|au\s`,
    present: "présent",
    foreign: String.raw`son|ses|(?:article|résolution|chapitre)\s\S{1,30},`,
  },
  ES: {
    paragraph: String.raw`(?:sub)?párrafos?|apartados?|incisos?|párrs?\.`,
    annex: "anexos?",
    section: "secci(?:ón|ones)",
    and: "y|o|u|al?",
    unit: "días|semanas|meses|años",
    of: String.raw`del\s|de\s(?:l(?:a|os|as)\s(?!parte dispositiva)|(?=sus?\s|dich|es[ae]\s|est[ae]\s))`,
    to: String.raw`al\s|a\sla\s`,
    present: String.raw`presente|est[ae]\s`,
    foreign: String.raw`sus?|(?:artículo|resolución|capítulo)\s\S{1,30},`,
  },
  AR: {
    paragraph: String.raw`فقر(?:ة|ات|تين|تان)(?:\sالفرعي(?:ة|تين|تان))?(?:\sمن)?`,
    annex: "مرفق(?:ات|ين|ان)?",
    section: "فرع|قسم|جزء",
    and: "و|أو|إلى",
    unit: "يوم|أيام|أسابيع|أشهر|شهر|سنوات",
    of: String.raw`من\s(?!المنطوق|أجل|خلال)|منها?(?!\p{L})`,
    to: String.raw`لل|لقرار|ل(?=هذ)`,
    present: "هذا|هذه",
    foreign: String.raw`(?:المادة|القرار)\s\S{1,30}،`,
  },
};
