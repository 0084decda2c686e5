import { withValues } from "../../../../platform/kernel/sentence.js";

/** What is wrong with a recommendation or its amendments. */
export const RECOMMENDATION = {
  tooMany: withValues({
    en: "A round table can have {maximum} texts.",
    fr: "Une table ronde peut avoir au plus {maximum} textes.",
    es: "Una mesa redonda puede tener como máximo {maximum} textos.",
    ar: "الحد الأقصى لعدد النصوص في المائدة المستديرة: {maximum}.",
  }),
  needsText: {
    en: "A recommendation needs a text in at least one language.",
    fr: "Une recommandation doit avoir un texte dans au moins une langue.",
    es: "Una recomendación necesita un texto en al menos un idioma.",
    ar: "تحتاج التوصية إلى نص بلغة واحدة على الأقل.",
  },
  adoptedEarly: {
    en: "A recommendation cannot be ADOPTED while the conference is PLANNED.",
    fr: "Une recommandation ne peut pas être à l’état ADOPTED tant que la conférence est à l’état PLANNED.",
    es: "Una recomendación no puede tener el estado ADOPTED mientras la conferencia tenga el estado PLANNED.",
    ar: "لا يمكن أن تكون التوصية في الحالة ADOPTED ما دام المؤتمر في الحالة PLANNED.",
  },
  sponsorRepeated: {
    en: "This delegation is already the proposer or a sponsor of the recommendation.",
    fr: "Cette délégation est déjà auteur ou coauteur de la recommandation.",
    es: "Esta delegación ya es proponente o patrocinadora de la recomendación.",
    ar: "هذا الوفد من مقدمي التوصية من قبل.",
  },
  sponsorWithoutSeat: {
    en: "This delegation has no seat at this round table.",
    fr: "Cette délégation n’a pas de siège à cette table ronde.",
    es: "Esta delegación no tiene asiento en esta mesa redonda.",
    ar: "ليس لهذا الوفد مقعد في هذه المائدة المستديرة.",
  },
  sponsorIsObserver: {
    en: "An observer delegation cannot propose, sponsor or amend a recommendation.",
    fr: "Une délégation observatrice ne peut ni proposer une recommandation, ni s’en porter coauteur, ni l’amender.",
    es: "Una delegación observadora no puede proponer, patrocinar ni enmendar una recomendación.",
    ar: "لا يحق لوفد مراقب أن يقترح توصية أو يشارك في تقديمها أو يعدّلها.",
  },
  undivided: withValues({
    en: "With {feature}, the text must have the same number of paragraphs in all languages, at most {maximum}. Separate paragraphs with empty lines.",
    fr: "Avec {feature}, le texte doit avoir le même nombre de paragraphes dans toutes les langues, au plus {maximum}. Séparez les paragraphes par des lignes vides.",
    es: "Con {feature}, el texto debe tener el mismo número de párrafos en todos los idiomas, como máximo {maximum}. Separe los párrafos con líneas vacías.",
    ar: "عند تحديد {feature}، يجب أن يتساوى عدد فقرات النص في جميع اللغات وألا يزيد على {maximum}. افصلوا بين الفقرات بأسطر فارغة.",
  }),
  levels: {
    en: "levels",
    fr: "des niveaux",
    es: "niveles",
    ar: "المستويات",
  },
  preamble: {
    en: "preambular paragraphs",
    fr: "des alinéas de préambule",
    es: "párrafos de preámbulo",
    ar: "فقرات الديباجة",
  },
  preambleTooLong: {
    en: "The text has fewer paragraphs than this number.",
    fr: "Le texte a moins de paragraphes que ce nombre.",
    es: "El texto tiene menos párrafos que este número.",
    ar: "عدد فقرات النص أقل من هذا العدد.",
  },
  levelCount: withValues({
    en: "The text has {count} paragraphs. Give one level for each.",
    fr: "Nombre de paragraphes du texte\u00a0: {count}. Indiquez un niveau pour chacun.",
    es: "Número de párrafos del texto: {count}. Indique un nivel para cada uno.",
    ar: "عدد فقرات النص: {count}. حدّدوا مستوى لكل فقرة.",
  }),
  amendedTooLong: withValues({
    en: "The text and its amendments have more than {maximum} characters.",
    fr: "Le texte et ses amendements dépassent {maximum} caractères.",
    es: "El texto y sus enmiendas tienen más de {maximum} caracteres.",
    ar: "يتجاوز النص مع تعديلاته الحد الأقصى لعدد الحروف، وهو {maximum}.",
  }),
  amendedNotProposed: {
    en: "Only a PROPOSED text can have amendments.",
    fr: "Seul un texte à l’état PROPOSED peut avoir des amendements.",
    es: "Solo un texto con el estado PROPOSED puede tener enmiendas.",
    ar: "لا تُقبل التعديلات إلا على نص في الحالة PROPOSED.",
  },
  amendedTooManyParagraphs: withValues({
    en: "A text with more than {maximum} paragraphs cannot have amendments.",
    fr: "Un texte de plus de {maximum} paragraphes ne peut pas avoir d’amendements.",
    es: "Un texto de más de {maximum} párrafos no puede tener enmiendas.",
    ar: "لا تُقبل التعديلات على نص يزيد عدد فقراته على {maximum}.",
  }),
  amendedUndivided: {
    en: "With amendments, the text must have the same number of paragraphs in all languages.",
    fr: "Avec des amendements, le texte doit avoir le même nombre de paragraphes dans toutes les langues.",
    es: "Con enmiendas, el texto debe tener el mismo número de párrafos en todos los idiomas.",
    ar: "عند وجود تعديلات، يجب أن يتساوى عدد فقرات النص في جميع اللغات.",
  },
  unknownParagraph: {
    en: "The text has fewer paragraphs.",
    fr: "Le texte a moins de paragraphes.",
    es: "El texto tiene menos párrafos.",
    ar: "عدد فقرات النص أقل من ذلك.",
  },
  notOneParagraph: {
    en: "This must be one paragraph.",
    fr: "Ce texte doit former un seul paragraphe.",
    es: "Este texto debe ser un solo párrafo.",
    ar: "يجب أن يكون هذا النص فقرة واحدة.",
  },
  noChange: {
    en: "The amendment changes no words.",
    fr: "L’amendement ne change aucun mot.",
    es: "La enmienda no cambia ninguna palabra.",
    ar: "لا يغيّر التعديل أي كلمة.",
  },
};
