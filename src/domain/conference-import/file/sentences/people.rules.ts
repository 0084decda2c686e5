import { withValues } from "../../../../platform/kernel/sentence.js";

/** What is wrong with a delegation, or with a reference to one. */
export const DELEGATION = {
  unknown: {
    en: "The file has no delegation with this ref.",
    fr: "Le fichier n’a aucune délégation avec cette référence.",
    es: "El archivo no tiene ninguna delegación con esta referencia.",
    ar: "ليس في الملف وفد بهذا المعرّف.",
  },
  refRepeated: {
    en: "Another delegation already has this ref.",
    fr: "Une autre délégation a déjà cette référence.",
    es: "Otra delegación ya tiene esta referencia.",
    ar: "يحمل وفد آخر هذا المعرّف.",
  },
  country: {
    en: "This is not an ISO 3166-1 alpha-2 code such as ZM.",
    fr: "Ce n’est pas un code ISO 3166-1 alpha-2 tel que ZM.",
    es: "Este no es un código ISO 3166-1 alfa-2 como ZM.",
    ar: "هذا ليس رمز دولة وفق المعيار \u2068ISO 3166-1 alpha-2\u2069 مثل ZM.",
  },
  noCredentials: {
    en: "The conference does without credentials. Leave this key out.",
    fr: "La conférence n’exige pas de pouvoirs. Omettez cette clé.",
    es: "La conferencia no exige credenciales. Omita esta clave.",
    ar: "لا يشترط المؤتمر وثائق تفويض. احذفوا هذا المفتاح.",
  },
  countryRepeated: {
    en: "This country already has a delegation.",
    fr: "Ce pays a déjà une délégation.",
    es: "Este país ya tiene una delegación.",
    ar: "لهذه الدولة وفد من قبل.",
  },
  organisationRepeated: {
    en: "This organisation already has a delegation.",
    fr: "Cette organisation a déjà une délégation.",
    es: "Esta organización ya tiene una delegación.",
    ar: "لهذه المنظمة وفد من قبل.",
  },
  representsNobody: {
    en: "A delegation needs a country or an organisation.",
    fr: "Une délégation doit avoir un pays ou une organisation.",
    es: "Una delegación necesita un país o una organización.",
    ar: "يحتاج الوفد إلى دولة أو منظمة.",
  },
  representsBoth: {
    en: "A delegation can have a country or an organisation, but not both.",
    fr: "Une délégation peut avoir un pays ou une organisation, mais pas les deux.",
    es: "Una delegación puede tener un país o una organización, pero no ambos.",
    ar: "يمثل الوفد دولة أو منظمة، لا كلتيهما.",
  },
  namesOfOrganisation: {
    en: "Only a country can have names. An organisation has one name.",
    fr: "Seul un pays peut avoir plusieurs noms. Une organisation n’en a qu’un.",
    es: "Solo un país puede tener varios nombres. Una organización tiene uno solo.",
    ar: "تعدد الأسماء للدول وحدها. للمنظمة اسم واحد.",
  },
  organisationAsMember: {
    en: 'An organisation can only be an observer. Write "kind": "OBSERVER".',
    fr: 'Une organisation ne peut être qu’observatrice. Écrivez "kind": "OBSERVER".',
    es: 'Una organización solo puede ser observadora. Escriba "kind": "OBSERVER".',
    ar: 'لا تشارك المنظمة إلا بصفة مراقب. اكتبوا \u2068"kind": "OBSERVER"\u2069.',
  },
  needsRegion: {
    en: "A member delegation needs a region, because the conference has regional round tables.",
    fr: "Une délégation membre doit avoir une région, car la conférence a des tables rondes régionales.",
    es: "Una delegación miembro necesita una región, porque la conferencia tiene mesas redondas regionales.",
    ar: "يحتاج وفد الدولة العضو إلى منطقة، لأن للمؤتمر موائد مستديرة إقليمية.",
  },
  headRepeated: {
    en: "The delegation already has a HEAD.",
    fr: "La délégation a déjà un chef (HEAD).",
    es: "La delegación ya tiene un jefe (HEAD).",
    ar: "للوفد رئيس (HEAD) من قبل.",
  },
};

/** What is wrong with a delegate or a member of staff. */
export const PERSON = {
  unknown: {
    en: "The file has no delegate or member of staff with this ref.",
    fr: "Le fichier n’a aucun délégué ni membre de l’équipe avec cette référence.",
    es: "El archivo no tiene ningún delegado ni miembro del equipo con esta referencia.",
    ar: "ليس في الملف مندوب أو عضو في فريق العمل بهذا المعرّف.",
  },
  refRepeated: {
    en: "Another delegate or member of staff already has this ref.",
    fr: "Un autre délégué ou membre de l’équipe a déjà cette référence.",
    es: "Otro delegado o miembro del equipo ya tiene esta referencia.",
    ar: "يحمل مندوب آخر أو عضو آخر في فريق العمل هذا المعرّف.",
  },
  tooManyDelegates: withValues({
    en: "A conference can have {maximum} delegates.",
    fr: "Une conférence peut avoir au plus {maximum} délégués.",
    es: "Una conferencia puede tener como máximo {maximum} delegados.",
    ar: "الحد الأقصى لعدد المندوبين في المؤتمر: {maximum}.",
  }),
  tooManyRoles: withValues({
    en: "A person can have {maximum} roles at round tables.",
    fr: "Une personne peut avoir au plus {maximum} rôles aux tables rondes.",
    es: "Una persona puede tener como máximo {maximum} funciones en mesas redondas.",
    ar: "الحد الأقصى لعدد أدوار الشخص في الموائد المستديرة: {maximum}.",
  }),
  roleRepeated: {
    en: "This person already has this role.",
    fr: "Cette personne a déjà ce rôle.",
    es: "Esta persona ya tiene esta función.",
    ar: "لهذا الشخص هذا الدور من قبل.",
  },
  facilitatorRepeated: {
    en: "This round table already has a facilitator.",
    fr: "Cette table ronde a déjà un président.",
    es: "Esta mesa redonda ya tiene presidente.",
    ar: "لهذه المائدة المستديرة رئيس من قبل.",
  },
};
