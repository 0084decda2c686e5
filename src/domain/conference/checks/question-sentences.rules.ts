import { withValues } from "../../../platform/kernel/sentence.js";

/** Why the options of a question, or an answer to it, do not fit its kind. */
export const QUESTION = {
  optionCount: withValues({
    en: "A question of the kind {kind} has {count} options.",
    fr: "Une question de type {kind} a {count} options.",
    es: "Una pregunta de tipo {kind} tiene {count} opciones.",
    ar: "عدد الخيارات في سؤال من النوع {kind}: {count}.",
  }),
  optionRange: withValues({
    en: "A question of the kind {kind} has {least} to {most} options.",
    fr: "Une question de type {kind} a de {least} à {most} options.",
    es: "Una pregunta de tipo {kind} tiene de {least} a {most} opciones.",
    ar: "عدد الخيارات في سؤال من النوع {kind}: من {least} إلى {most}.",
  }),
  needsText: {
    en: "This question needs a text.",
    fr: "Cette question appelle un texte.",
    es: "Esta pregunta requiere un texto.",
    ar: "يُجاب عن هذا السؤال بنص.",
  },
  hasNoText: {
    en: "This question has no text.",
    fr: "Cette question n’admet pas de texte.",
    es: "Esta pregunta no admite texto.",
    ar: "لا يُجاب عن هذا السؤال بنص.",
  },
  oneNumber: withValues({
    en: "Send one number from 1 to {highest}.",
    fr: "Indiquez un seul nombre de 1 à {highest}.",
    es: "Indique un solo número del 1 al {highest}.",
    ar: "حدّدوا رقمًا واحدًا من 1 إلى {highest}.",
  }),
  differentNumbers: withValues({
    en: "Send different numbers from 1 to {highest}.",
    fr: "Indiquez des nombres différents de 1 à {highest}.",
    es: "Indique números distintos del 1 al {highest}.",
    ar: "حدّدوا أرقامًا مختلفة من 1 إلى {highest}.",
  }),
};
