import { withValues } from "../../../../platform/kernel/sentence.js";

/** What is wrong with a round table or its seats. */
export const ROUND_TABLE = {
  unknown: {
    en: "The file has no round table with this ref.",
    fr: "Le fichier n’a aucune table ronde avec cette référence.",
    es: "El archivo no tiene ninguna mesa redonda con esta referencia.",
    ar: "ليس في الملف مائدة مستديرة بهذا المعرّف.",
  },
  refRepeated: {
    en: "Another round table already has this ref.",
    fr: "Une autre table ronde a déjà cette référence.",
    es: "Otra mesa redonda ya tiene esta referencia.",
    ar: "تحمل مائدة مستديرة أخرى هذا المعرّف.",
  },
  codeRepeated: {
    en: "Another round table already has this code.",
    fr: "Une autre table ronde a déjà ce code.",
    es: "Otra mesa redonda ya tiene este código.",
    ar: "تحمل مائدة مستديرة أخرى هذا الرمز.",
  },
  plenaryRepeated: {
    en: "The conference already has a PLENARY.",
    fr: "La conférence a déjà une plénière (PLENARY).",
    es: "La conferencia ya tiene un pleno (PLENARY).",
    ar: "للمؤتمر جلسة عامة (PLENARY) من قبل.",
  },
  regionRepeated: {
    en: "This region already has a round table.",
    fr: "Cette région a déjà une table ronde.",
    es: "Esta región ya tiene una mesa redonda.",
    ar: "لهذه المنطقة مائدة مستديرة من قبل.",
  },
  noRules: withValues({
    en: "The rule set has no rules for this kind of round table. Add them to ruleSet.bodies.{kind}.",
    fr: "Le règlement n’a pas de règles pour ce type de table ronde. Ajoutez-les dans ruleSet.bodies.{kind}.",
    es: "El reglamento no tiene reglas para este tipo de mesa redonda. Añádalas en ruleSet.bodies.{kind}.",
    ar: "ليس في النظام الداخلي قواعد لهذا النوع من الموائد المستديرة. أضيفوها في \u2068ruleSet.bodies.{kind}\u2069.",
  }),
  needsRegion: {
    en: "A REGIONAL round table needs a region.",
    fr: "Une table ronde régionale (REGIONAL) doit avoir une région.",
    es: "Una mesa redonda regional (REGIONAL) necesita una región.",
    ar: "تحتاج المائدة المستديرة الإقليمية (REGIONAL) إلى منطقة.",
  },
  regionNotAllowed: {
    en: "Only a REGIONAL round table can have a region.",
    fr: "Seule une table ronde régionale (REGIONAL) peut avoir une région.",
    es: "Solo una mesa redonda regional (REGIONAL) puede tener una región.",
    ar: "لا تُحدَّد منطقة إلا لمائدة مستديرة إقليمية (REGIONAL).",
  },
  regionSeatsNotAllowed: {
    en: 'Only a REGIONAL round table can have the seats "REGION".',
    fr: 'Seule une table ronde régionale (REGIONAL) peut avoir les sièges "REGION".',
    es: 'Solo una mesa redonda regional (REGIONAL) puede tener los asientos "REGION".',
    ar: 'لا تصح المقاعد "REGION" إلا لمائدة مستديرة إقليمية (REGIONAL).',
  },
  allSeatsNotAllowed: {
    en: 'The seats of a REGIONAL round table must be "REGION" or a list of delegations.',
    fr: 'Les sièges d’une table ronde régionale (REGIONAL) doivent être "REGION" ou une liste de délégations.',
    es: 'Los asientos de una mesa redonda regional (REGIONAL) deben ser "REGION" o una lista de delegaciones.',
    ar: 'يجب أن تكون مقاعد المائدة المستديرة الإقليمية (REGIONAL) إما "REGION" وإما قائمة وفود.',
  },
  seatRepeated: {
    en: "This delegation already has a seat at this round table.",
    fr: "Cette délégation a déjà un siège à cette table ronde.",
    es: "Esta delegación ya tiene asiento en esta mesa redonda.",
    ar: "لهذا الوفد مقعد في هذه المائدة المستديرة من قبل.",
  },
  otherRegion: {
    en: "This delegation belongs to another region.",
    fr: "Cette délégation appartient à une autre région.",
    es: "Esta delegación pertenece a otra región.",
    ar: "ينتمي هذا الوفد إلى منطقة أخرى.",
  },
};

/** What is wrong with an agenda item or its presentation. */
export const AGENDA = {
  refRepeated: {
    en: "Another agenda item already has this ref.",
    fr: "Un autre point de l’ordre du jour a déjà cette référence.",
    es: "Otro punto del orden del día ya tiene esta referencia.",
    ar: "يحمل بند آخر من جدول الأعمال هذا المعرّف.",
  },
  conclusionRepeated: {
    en: "This conclusion is already listed.",
    fr: "Cette conclusion figure déjà dans la liste.",
    es: "Esta conclusión ya figura en la lista.",
    ar: "هذا الاستنتاج وارد في القائمة من قبل.",
  },
  unknownConclusion: {
    en: "No earlier conference of the series has a published conclusion with this symbol.",
    fr: "Aucune conférence antérieure de la série n’a de conclusion publiée sous cette cote.",
    es: "Ninguna conferencia anterior de la serie tiene una conclusión publicada con esta signatura.",
    ar: "ليس لأي مؤتمر سابق في السلسلة استنتاج منشور بهذا الرمز.",
  },
  abstractEmpty: {
    en: "Write the abstract in at least one language, or leave it out.",
    fr: "Rédigez le résumé dans au moins une langue, ou omettez-le.",
    es: "Escriba el resumen en al menos un idioma, u omítalo.",
    ar: "اكتبوا الملخص بلغة واحدة على الأقل أو احذفوه.",
  },
  speakerUnnamed: {
    en: "A speaker needs either a ref or a name.",
    fr: "Un orateur doit avoir soit une référence (ref), soit un nom (name).",
    es: "Un orador necesita una referencia (ref) o un nombre (name), pero no ambos.",
    ar: "يحتاج المتكلم إما إلى معرّف (ref) وإما إلى اسم (name).",
  },
  speakerRepeated: {
    en: "This person is already a speaker of the presentation.",
    fr: "Cette personne figure déjà parmi les orateurs de la présentation.",
    es: "Esta persona ya figura entre los oradores de la presentación.",
    ar: "هذا الشخص من متكلمي العرض من قبل.",
  },
};

/** What is wrong with a sitting, or with a reference to one. */
export const SITTING = {
  unknown: {
    en: "The round table has no sitting with this ref.",
    fr: "La table ronde n’a aucune séance avec cette référence.",
    es: "La mesa redonda no tiene ninguna sesión con esta referencia.",
    ar: "ليس للمائدة المستديرة جلسة بهذا المعرّف.",
  },
  refRepeated: {
    en: "Another sitting already has this ref.",
    fr: "Une autre séance a déjà cette référence.",
    es: "Otra sesión ya tiene esta referencia.",
    ar: "تحمل جلسة أخرى هذا المعرّف.",
  },
  tooMany: withValues({
    en: "A file can have {maximum} sittings, with those that its round tables have themselves.",
    fr: "Un fichier peut avoir au plus {maximum} séances, y compris celles que ses tables rondes indiquent elles-mêmes.",
    es: "Un archivo puede tener como máximo {maximum} sesiones, incluidas las que indican sus propias mesas redondas.",
    ar: "الحد الأقصى لعدد الجلسات في الملف، بما فيها المحددة في الموائد المستديرة نفسها: {maximum}.",
  }),
  notMeeting: {
    en: "A sitting of a round table must be a MEETING.",
    fr: "Une séance de table ronde doit être de type MEETING.",
    es: "Una sesión de una mesa redonda debe ser de tipo MEETING.",
    ar: "يجب أن تكون جلسة المائدة المستديرة من النوع MEETING.",
  },
  noBilaterals: {
    en: "A sitting of a round table has no bilateral meetings.",
    fr: "Une séance de table ronde n’a pas de rencontres bilatérales.",
    es: "Una sesión de una mesa redonda no tiene reuniones bilaterales.",
    ar: "لا تتضمن جلسة المائدة المستديرة لقاءات ثنائية.",
  },
  needsTitle: {
    en: "A sitting without a round table needs a title.",
    fr: "Une séance sans table ronde doit avoir un titre.",
    es: "Una sesión sin mesa redonda necesita un título.",
    ar: "تحتاج الجلسة التي ليست لها مائدة مستديرة إلى عنوان.",
  },
  endWithoutStart: {
    en: "A sitting without a start has no end.",
    fr: "Une séance sans début n’a pas de fin.",
    es: "Una sesión sin inicio no tiene final.",
    ar: "لا يُحدَّد وقت نهاية لجلسة ليس لها وقت بداية.",
  },
  endsBeforeStart: {
    en: "This must be later than startsAt.",
    fr: "La fin doit suivre le début (startsAt).",
    es: "El final debe ser posterior al inicio (startsAt).",
    ar: "يجب أن تأتي النهاية بعد البداية (startsAt).",
  },
  outsideDays: {
    en: "This is not during the conference. The days count in the time zone of the conference.",
    fr: "Ce moment est en dehors de la conférence. Les jours se comptent dans le fuseau horaire de la conférence.",
    es: "Este momento queda fuera de la conferencia. Los días se cuentan en la zona horaria de la conferencia.",
    ar: "يقع هذا الوقت خارج أيام المؤتمر. تُحسب الأيام وفق المنطقة الزمنية للمؤتمر.",
  },
  setInSittings: {
    en: "This round table has sittings. Set this value there.",
    fr: "Cette table ronde a des séances. Indiquez cette valeur dans celles-ci.",
    es: "Esta mesa redonda tiene sesiones. Indique este valor en ellas.",
    ar: "لهذه المائدة المستديرة جلسات. حدّدوا هذه القيمة فيها.",
  },
  roomClash: {
    en: "Another sitting is in this meeting room at the same time.",
    fr: "Une autre séance a lieu dans cette salle au même moment.",
    es: "Hay otra sesión en esta sala a la misma hora.",
    ar: "تُعقد جلسة أخرى في هذه القاعة في الوقت نفسه.",
  },
  roundTableClash: {
    en: "This round table has another sitting at the same time.",
    fr: "Cette table ronde a une autre séance au même moment.",
    es: "Esta mesa redonda tiene otra sesión a la misma hora.",
    ar: "لهذه المائدة المستديرة جلسة أخرى في الوقت نفسه.",
  },
};
