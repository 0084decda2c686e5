import { withValues } from "../../../platform/kernel/sentence.js";

/** What is wrong with a single value, or with the list of problems. */
export const VALUE = {
  required: {
    en: "This is required.",
    fr: "Cette valeur est obligatoire.",
    es: "Este valor es obligatorio.",
    ar: "هذه القيمة مطلوبة.",
  },
  mustBe: withValues({
    en: "This must be {what}.",
    fr: "Cette valeur doit être {what}.",
    es: "Este valor debe ser {what}.",
    ar: "القيمة المطلوبة هنا: {what}.",
  }),
  listTooShort: withValues({
    en: "This list is too short. Minimum number of entries: {minimum}.",
    fr: "Cette liste est trop courte. Nombre minimal d’éléments\u00a0: {minimum}.",
    es: "Esta lista es demasiado corta. Número mínimo de elementos: {minimum}.",
    ar: "هذه القائمة أقصر من اللازم. الحد الأدنى لعدد العناصر: {minimum}.",
  }),
  listTooLong: withValues({
    en: "This list is too long. Maximum number of entries: {maximum}.",
    fr: "Cette liste est trop longue. Nombre maximal d’éléments\u00a0: {maximum}.",
    es: "Esta lista es demasiado larga. Número máximo de elementos: {maximum}.",
    ar: "هذه القائمة أطول من المسموح به. الحد الأقصى لعدد العناصر: {maximum}.",
  }),
  tooSmall: withValues({
    en: "This must be at least {minimum}.",
    fr: "Cette valeur doit être au moins égale à {minimum}.",
    es: "Este valor debe ser como mínimo {minimum}.",
    ar: "يجب ألا تقل هذه القيمة عن {minimum}.",
  }),
  tooBig: withValues({
    en: "This must be at most {maximum}.",
    fr: "Cette valeur ne doit pas dépasser {maximum}.",
    es: "Este valor debe ser como máximo {maximum}.",
    ar: "يجب ألا تزيد هذه القيمة على {maximum}.",
  }),
  noForm: {
    en: "This value has none of the forms that are allowed here.",
    fr: "Cette valeur n’a aucune des formes permises ici.",
    es: "Este valor no tiene ninguna de las formas permitidas aquí.",
    ar: "ليست هذه القيمة بأي من الصيغ المسموح بها هنا.",
  },
  unknownKey: {
    en: "Unknown key. Check the spelling.",
    fr: "Clé inconnue. Vérifiez l’orthographe.",
    es: "Clave desconocida. Revise la ortografía.",
    ar: "مفتاح غير معروف. تحققوا من كتابته.",
  },
  notOneLine: withValues({
    en: "The text must be on one line and must not contain control characters. It has {place}.",
    fr: "Le texte doit tenir sur une ligne, sans caractère de contrôle. Il contient {place}.",
    es: "El texto debe ocupar una sola línea, sin caracteres de control. Contiene {place}.",
    ar: "يجب أن يكون النص في سطر واحد وأن يخلو من محارف التحكم. وهو يحتوي على {place}.",
  }),
  controlCharacter: withValues({
    en: "The text contains a control character. It has {place}.",
    fr: "Le texte contient un caractère de contrôle\u00a0: {place}.",
    es: "El texto contiene un carácter de control: {place}.",
    ar: "يحتوي النص على محرف تحكم: {place}.",
  }),
  more: withValues({
    en: "{count} more problems are not shown.",
    fr: "Autres problèmes non affichés\u00a0: {count}.",
    es: "Otros problemas que no se muestran: {count}.",
    ar: "عدد المشكلات الأخرى غير المعروضة: {count}.",
  }),
  manyMore: {
    en: "Many more problems are not shown.",
    fr: "Beaucoup d’autres problèmes ne sont pas affichés.",
    es: "Hay muchos más problemas que no se muestran.",
    ar: "توجد مشكلات أخرى كثيرة غير معروضة.",
  },
};

/** What a value must be. Each completes `VALUE.mustBe`. */
export const FORM = {
  text: {
    en: "a text",
    fr: "un texte",
    es: "un texto",
    ar: "نص",
  },
  wholeNumber: {
    en: "a whole number",
    fr: "un nombre entier",
    es: "un número entero",
    ar: "عدد صحيح",
  },
  boolean: {
    en: "true or false",
    fr: "true ou false",
    es: "true o false",
    ar: "true أو false",
  },
  list: {
    en: "a list",
    fr: "une liste",
    es: "una lista",
    ar: "قائمة",
  },
  object: {
    en: "an object",
    fr: "un objet",
    es: "un objeto",
    ar: "كائن",
  },
  ref: {
    en: "1 to 40 lower-case letters, digits and hyphens",
    fr: "une suite de 1 à 40 lettres minuscules, chiffres et traits d’union",
    es: "una serie de 1 a 40 letras minúsculas, cifras y guiones",
    ar: "من 1 إلى 40 من الحروف اللاتينية الصغيرة والأرقام والشرطات",
  },
  majority: {
    en: "the name of a majority: 2 to 40 capital letters, digits and underscores, starting with a letter",
    fr: "le nom d’une majorité\u00a0: de 2 à 40 lettres majuscules, chiffres et tirets bas, commençant par une lettre",
    es: "el nombre de una mayoría: de 2 a 40 letras mayúsculas, cifras y guiones bajos, con una letra al principio",
    ar: "اسم أغلبية، أي من 2 إلى 40 من الحروف اللاتينية الكبيرة والأرقام والشرطات السفلية، أولها حرف",
  },
  ruleSetCode: {
    en: "2 to 40 capital letters, digits, hyphens and underscores, starting with a letter",
    fr: "une suite de 2 à 40 lettres majuscules, chiffres, traits d’union et tirets bas, commençant par une lettre",
    es: "una serie de 2 a 40 letras mayúsculas, cifras, guiones y guiones bajos, con una letra al principio",
    ar: "من 2 إلى 40 من الحروف اللاتينية الكبيرة والأرقام والشرطات والشرطات السفلية، أولها حرف",
  },
  seriesCode: {
    en: "2 to 12 capital letters and digits, starting with a letter",
    fr: "une suite de 2 à 12 lettres majuscules et chiffres, commençant par une lettre",
    es: "una serie de 2 a 12 letras mayúsculas y cifras, con una letra al principio",
    ar: "من 2 إلى 12 من الحروف اللاتينية الكبيرة والأرقام، أولها حرف",
  },
  regionCode: {
    en: "2 to 40 capital letters, digits and underscores, starting with a letter",
    fr: "une suite de 2 à 40 lettres majuscules, chiffres et tirets bas, commençant par une lettre",
    es: "una serie de 2 a 40 letras mayúsculas, cifras y guiones bajos, con una letra al principio",
    ar: "من 2 إلى 40 من الحروف اللاتينية الكبيرة والأرقام والشرطات السفلية، أولها حرف",
  },
  roundTableCode: {
    en: "2 to 6 capital letters",
    fr: "une suite de 2 à 6 lettres majuscules",
    es: "una serie de 2 a 6 letras mayúsculas",
    ar: "من 2 إلى 6 حروف لاتينية كبيرة",
  },
  id: {
    en: "the id from a downloaded set-up, a UUID in lower case",
    fr: "l’identifiant d’une configuration téléchargée, un UUID en minuscules",
    es: "el identificador de una configuración descargada, un UUID en minúsculas",
    ar: "المعرّف الوارد في ملف إعداد منزَّل، وهو \u2068UUID\u2069 بحروف صغيرة",
  },
  day: {
    en: "a date such as 2019-04-09",
    fr: "une date telle que 2019-04-09",
    es: "una fecha como 2019-04-09",
    ar: "تاريخ مثل \u20682019-04-09\u2069",
  },
  moment: {
    en: "a date and time with a UTC offset, such as 2019-04-09T09:00:00+02:00",
    fr: "une date et une heure avec le décalage UTC, comme 2019-04-09T09:00:00+02:00",
    es: "una fecha y una hora con la diferencia respecto a UTC, como 2019-04-09T09:00:00+02:00",
    ar: "تاريخ ووقت مع الفارق عن التوقيت العالمي المنسق، مثل \u20682019-04-09T09:00:00+02:00\u2069",
  },
};
