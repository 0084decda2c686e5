import { withValues } from "../../platform/kernel/sentence.js";

/** Why the level of a paragraph does not fit its place. */
export const LEVEL = {
  annexInPreamble: withValues({
    en: "Paragraph {number} of {count} starts an annex, so it must be operative.",
    fr: "Le paragraphe {number} sur {count} ouvre une annexe et doit donc faire partie du dispositif.",
    es: "El párrafo {number} de {count} abre un anexo, por lo que debe ser dispositivo.",
    ar: "تبدأ الفقرة {number} من {count} مرفقًا، فيجب أن تكون من المنطوق.",
  }),
  noParagraph: withValues({
    en: "Paragraph {number} of {count} is a sub-paragraph, but no paragraph of its kind comes before it.",
    fr: "Le paragraphe {number} sur {count} est un alinéa, mais aucun paragraphe du même type ne le précède.",
    es: "El párrafo {number} de {count} es un apartado, pero no lo precede ningún párrafo de su tipo.",
    ar: "الفقرة {number} من {count} فقرة فرعية، لكن لا تسبقها فقرة من نوعها.",
  }),
  noSubparagraph: withValues({
    en: "Paragraph {number} of {count} is on the level (i), but no sub-paragraph on the level (a) comes before it.",
    fr: "Le paragraphe {number} sur {count} est au niveau i), mais aucun alinéa de niveau a) ne le précède.",
    es: "El párrafo {number} de {count} está en el nivel i), pero no lo precede ningún apartado del nivel a).",
    ar: "الفقرة {number} من {count} في المستوى الفرعي الثاني، لكن لا تسبقها فقرة فرعية في المستوى (أ).",
  }),
};
