/** What is wrong with the details, languages and regions of a conference. */
export const CONFERENCE = {
  timeZone: {
    en: "This is not an IANA time zone such as Europe/Paris.",
    fr: "Ce n’est pas un fuseau horaire IANA tel que Europe/Paris.",
    es: "Esta no es una zona horaria de la IANA como Europe/Paris.",
    ar: "هذه ليست منطقة زمنية من قائمة IANA مثل Europe/Paris.",
  },
  endsBeforeStart: {
    en: "The conference ends before it starts.",
    fr: "La conférence se termine avant de commencer.",
    es: "La conferencia termina antes de empezar.",
    ar: "ينتهي المؤتمر قبل أن يبدأ.",
  },
  languageRepeated: {
    en: "This language is already listed.",
    fr: "Cette langue figure déjà dans la liste.",
    es: "Este idioma ya figura en la lista.",
    ar: "هذه اللغة واردة في القائمة من قبل.",
  },
  notWorkingLanguage: {
    en: "This is not a working language of the conference.",
    fr: "Ce n’est pas une langue de travail de la conférence.",
    es: "Este no es un idioma de trabajo de la conferencia.",
    ar: "هذه ليست من لغات عمل المؤتمر.",
  },
  regionRepeated: {
    en: "Another region already has this code.",
    fr: "Une autre région a déjà ce code.",
    es: "Otra región ya tiene este código.",
    ar: "تحمل منطقة أخرى هذا الرمز.",
  },
  regionNeedsName: {
    en: "The region needs a name in this working language.",
    fr: "La région doit avoir un nom dans cette langue de travail.",
    es: "La región necesita un nombre en este idioma de trabajo.",
    ar: "تحتاج المنطقة إلى اسم بلغة العمل هذه.",
  },
  unknownRegion: {
    en: "The file has no region with this code.",
    fr: "Le fichier n’a aucune région avec ce code.",
    es: "El archivo no tiene ninguna región con este código.",
    ar: "ليس في الملف منطقة بهذا الرمز.",
  },
};
