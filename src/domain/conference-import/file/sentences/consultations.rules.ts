/** What is wrong with a consultation, its answers or its themes. */
export const CONSULTATION = {
  needsText: {
    en: "Write this text in at least one language.",
    fr: "Rédigez ce texte dans au moins une langue.",
    es: "Escriba este texto en al menos un idioma.",
    ar: "اكتبوا هذا النص بلغة واحدة على الأقل.",
  },
  answeredEarly: {
    en: "Delegations cannot answer a consultation that is PREPARED. Set its state.",
    fr: "Les délégations ne peuvent pas répondre à une consultation à l’état PREPARED. Indiquez son état.",
    es: "Las delegaciones no pueden responder a una consulta con el estado PREPARED. Indique su estado.",
    ar: "لا يمكن للوفود الإجابة عن استبيان في الحالة PREPARED. حدّدوا حالته.",
  },
  figuresEarly: {
    en: "Only a consultation that is PUBLISHED has published figures. Set its state, or remove this key.",
    fr: "Seule une consultation à l’état PUBLISHED a des chiffres publiés. Indiquez son état ou retirez cette clé.",
    es: "Solo una consulta con el estado PUBLISHED tiene cifras publicadas. Indique su estado o quite esta clave.",
    ar: "لا توجد أرقام منشورة إلا لاستبيان في الحالة PUBLISHED. حدّدوا حالته أو احذفوا هذا المفتاح.",
  },
  answerRepeated: {
    en: "This delegation already has an answer.",
    fr: "Cette délégation a déjà une réponse.",
    es: "Esta delegación ya tiene una respuesta.",
    ar: "لهذا الوفد إجابة من قبل.",
  },
  answerOfObserver: {
    en: "Only member delegations can answer.",
    fr: "Seules les délégations membres peuvent répondre.",
    es: "Solo pueden responder las delegaciones miembros.",
    ar: "لا تحق الإجابة إلا لوفود الدول الأعضاء.",
  },
  partRepeated: {
    en: "The answer to this question is already listed.",
    fr: "La réponse à cette question figure déjà dans la liste.",
    es: "La respuesta a esta pregunta ya figura en la lista.",
    ar: "الإجابة عن هذا السؤال واردة في القائمة من قبل.",
  },
  partEmpty: {
    en: "An answer needs a text or choices.",
    fr: "Une réponse doit avoir un texte (text) ou des choix (choices).",
    es: "Una respuesta necesita un texto (text) u opciones (choices).",
    ar: "تحتاج الإجابة إلى نص (text) أو اختيارات (choices).",
  },
  unknownQuestion: {
    en: "The consultation has fewer questions.",
    fr: "La consultation a moins de questions.",
    es: "La consulta tiene menos preguntas.",
    ar: "عدد أسئلة الاستبيان أقل من ذلك.",
  },
  themesEarly: {
    en: "Only a consultation that is CLOSED or PUBLISHED has themes.",
    fr: "Seule une consultation à l’état CLOSED ou PUBLISHED a des thèmes.",
    es: "Solo una consulta con el estado CLOSED o PUBLISHED tiene temas.",
    ar: "لا تكون المواضيع إلا لاستبيان في الحالة CLOSED أو PUBLISHED.",
  },
  delegationRepeated: {
    en: "This delegation is already listed.",
    fr: "Cette délégation figure déjà dans la liste.",
    es: "Esta delegación ya figura en la lista.",
    ar: "هذا الوفد وارد في القائمة من قبل.",
  },
  noAnswer: {
    en: "This delegation has no answer to the consultation.",
    fr: "Cette délégation n’a pas répondu à la consultation.",
    es: "Esta delegación no ha respondido a la consulta.",
    ar: "لم يجب هذا الوفد عن الاستبيان.",
  },
};
