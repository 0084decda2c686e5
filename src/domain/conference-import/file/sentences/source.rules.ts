import { withValues } from "../../../../platform/kernel/sentence.js";

/** What is wrong with the JSON of a file. */
export const SOURCE = {
  tooLong: withValues({
    en: "The file is longer than {maximum} characters.",
    fr: "Le fichier dépasse {maximum} caractères.",
    es: "El archivo tiene más de {maximum} caracteres.",
    ar: "يتجاوز الملف الحد الأقصى لعدد الحروف، وهو {maximum}.",
  }),
  notJson: withValues({
    en: "This is not JSON: line {line}, column {column}: {cause}.",
    fr: "Ce n’est pas du JSON\u00a0: ligne {line}, colonne {column}\u00a0: {cause}.",
    es: "Esto no es JSON: línea {line}, columna {column}: {cause}.",
    ar: "الملف ليس بصيغة JSON. السطر {line}، العمود {column}: {cause}.",
  }),
  keyRepeated: {
    en: "This key occurs twice.",
    fr: "Cette clé figure deux fois.",
    es: "Esta clave aparece dos veces.",
    ar: "ورد هذا المفتاح مرتين.",
  },
};

/** The causes of `SOURCE.notJson`, and their parts. */
export const SYNTAX = {
  tooDeep: withValues({
    en: "nested more than {maximum} levels deep",
    fr: "plus de {maximum} niveaux d’imbrication",
    es: "más de {maximum} niveles de anidamiento",
    ar: "يزيد عدد مستويات التداخل على {maximum}",
  }),
  unexpected: withValues({
    en: "expected {expected}, found {found}",
    fr: "il faut {expected}, mais on trouve {found}",
    es: "se esperaba {expected}, pero se encontró {found}",
    ar: "المتوقع {expected}، والموجود {found}",
  }),
  end: {
    en: "the end of the file",
    fr: "la fin du fichier",
    es: "el final del archivo",
    ar: "نهاية الملف",
  },
  value: {
    en: "a value",
    fr: "une valeur",
    es: "un valor",
    ar: "قيمة",
  },
  key: {
    en: "a key in double quotes",
    fr: "une clé entre guillemets droits doubles",
    es: "una clave entre comillas dobles",
    ar: "مفتاح بين علامتي اقتباس مزدوجتين",
  },
  closingQuote: {
    en: 'the closing " of a string',
    fr: 'le " qui ferme une chaîne',
    es: 'el signo " que cierra una cadena',
    ar: 'العلامة " التي تغلق النص',
  },
  escape: {
    en: "a valid escape sequence",
    fr: "une séquence d’échappement valide",
    es: "una secuencia de escape válida",
    ar: "تسلسل هروب صحيح",
  },
};
