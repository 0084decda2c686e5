import { withValues } from "../../../platform/kernel/sentence.js";

/** What is wrong with a rule set. */
export const RULE_SET = {
  nameRepeated: {
    en: "Another majority already has this name.",
    fr: "Une autre majorité porte déjà ce nom.",
    es: "Otra mayoría ya tiene este nombre.",
    ar: "تحمل أغلبية أخرى هذا الاسم.",
  },
  nameReserved: {
    en: "This name belongs to a standard majority. Choose another name.",
    fr: "Ce nom est celui d’une majorité standard. Choisissez-en un autre.",
    es: "Este nombre es el de una mayoría estándar. Elija otro.",
    ar: "هذا اسم إحدى الأغلبيات القياسية. اختاروا اسمًا آخر.",
  },
  majorityUnreachable: {
    en: "This majority can never be reached. It requires more votes than there are.",
    fr: "Cette majorité ne peut jamais être atteinte. Elle exige plus de voix qu’il n’y en a.",
    es: "Esta mayoría no puede alcanzarse nunca. Exige más votos de los que hay.",
    ar: "لا يمكن بلوغ هذه الأغلبية أبدًا، فهي تتطلب أصواتًا أكثر من الموجود.",
  },
  unknownMajority: withValues({
    en: "There is no majority {name}. Define it in ruleSet.majorities, or use one of {standard}.",
    fr: "La majorité {name} n’existe pas. Définissez-la dans ruleSet.majorities, ou utilisez l’une de celles-ci\u00a0: {standard}.",
    es: "La mayoría {name} no existe. Defínala en ruleSet.majorities o use una de estas: {standard}.",
    ar: "لا توجد أغلبية باسم {name}. عرّفوها في ruleSet.majorities أو استخدموا إحدى هذه الأغلبيات: {standard}.",
  }),
  quorumIncomplete: {
    en: 'The quorum needs either "numerator", "denominator" and "strict", or only "number" for a fixed number.',
    fr: 'Le quorum exige soit "numerator", "denominator" et "strict", soit seulement "number" pour un nombre fixe.',
    es: 'El cuórum necesita "numerator", "denominator" y "strict", o bien solo "number" para un número fijo.',
    ar: 'يتطلب النصاب إما "numerator" و"denominator" و"strict"، وإما "number" وحده لعدد ثابت.',
  },
  quorumUnreachable: {
    en: "This quorum can never be reached. It requires more delegations than there are.",
    fr: "Ce quorum ne peut jamais être atteint. Il exige plus de délégations qu’il n’y en a.",
    es: "Este cuórum no puede alcanzarse nunca. Exige más delegaciones de las que hay.",
    ar: "لا يمكن بلوغ هذا النصاب أبدًا، فهو يتطلب وفودًا أكثر من الموجود.",
  },
  notInList: withValues({
    en: 'This value must also be in the list "{list}".',
    fr: 'Cette valeur doit aussi figurer dans la liste "{list}".',
    es: 'Este valor también debe figurar en la lista "{list}".',
    ar: 'يجب أن ترد هذه القيمة أيضًا في القائمة "{list}".',
  }),
  valueRepeated: {
    en: "This value is already listed.",
    fr: "Cette valeur figure déjà dans la liste.",
    es: "Este valor ya figura en la lista.",
    ar: "هذه القيمة واردة في القائمة من قبل.",
  },
  consensusNeedsMode: {
    en: "The majority CONSENSUS is only possible with the mode CONSENSUS. Choose another majority.",
    fr: "La majorité CONSENSUS n’est possible qu’avec le mode CONSENSUS. Choisissez une autre majorité.",
    es: "La mayoría CONSENSUS solo es posible con el modo CONSENSUS. Elija otra mayoría.",
    ar: "لا تصح الأغلبية CONSENSUS إلا مع طريقة التصويت CONSENSUS. اختاروا أغلبية أخرى.",
  },
};
