import { withValues } from "./sentence.js";

/** Why a text is not allowed, and the parts of these sentences. */
export const TEXT = {
  empty: {
    en: "The text is empty.",
    fr: "Le texte est vide.",
    es: "El texto está vacío.",
    ar: "النص فارغ.",
  },
  tooLong: withValues({
    en: "The text is longer than {maximum} characters.",
    fr: "Le texte dépasse {maximum} caractères.",
    es: "El texto tiene más de {maximum} caracteres.",
    ar: "يتجاوز النص الحد الأقصى لعدد الحروف، وهو {maximum}.",
  }),
  contains: withValues({
    en: "The text contains {what}: {place}.",
    fr: "Le texte contient {what}\u00a0: {place}.",
    es: "El texto contiene {what}: {place}.",
    ar: "يحتوي النص على {what}: {place}.",
  }),
  place: withValues({
    en: "{character} in line {line}, column {column}",
    fr: "{character} à la ligne {line}, colonne {column}",
    es: "{character} en la línea {line}, columna {column}",
    ar: "{character} في السطر {line}، العمود {column}",
  }),
  marks: {
    en: "more than 100 accents or other combining marks in a row",
    fr: "plus de 100 accents ou autres signes combinants à la suite",
    es: "más de 100 acentos u otros signos combinantes seguidos",
    ar: "أكثر من 100 علامة تشكيل أو علامة مركّبة متتالية",
  },
  surrogate: {
    en: "half of a surrogate pair",
    fr: "la moitié d’une paire de substitution",
    es: "la mitad de un par sustituto",
    ar: "نصف زوج بديل من محارف يونيكود",
  },
  control: {
    en: "a control character",
    fr: "un caractère de contrôle",
    es: "un carácter de control",
    ar: "محرف تحكم",
  },
  override: {
    en: "a bidirectional override, which can display it in a misleading order",
    fr: "un forçage du sens d’écriture, qui peut l’afficher dans un ordre trompeur",
    es: "un carácter que fuerza la dirección de escritura y puede mostrarlo en un orden engañoso",
    ar: "محرف يفرض اتجاه الكتابة وقد يعرض النص بترتيب مضلل",
  },
};
