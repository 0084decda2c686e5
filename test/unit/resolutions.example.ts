import type { Locale } from "../../src/platform/graphql/locale.js";

/** A paragraph as it is printed: "P" for the preamble or "O", its label, and its text. */
export type Printed = readonly [kind: "P" | "O", label: string | null, text: string];

/** One invented resolution in four languages. */
export const RESOLUTIONS: Readonly<Record<`${Locale}`, readonly Printed[]>> = {
  EN: [
    ["P", null, "The Meeting of Lake Authorities,"],
    [
      "P",
      null,
      "Recalling its resolution 12/4 of 9 May 2019, in which it asked the Secretariat to compare the gauges of all member States,[1]",
    ],
    [
      "P",
      null,
      "Deeply concerned that the level of three lakes has fallen for the fifth year in a row. The towns on their shores, Marlow Bay among them, now ration water,²",
    ],
    ["O", "I.", "Measurements"],
    [
      "O",
      "1.",
      "Urges the member States, within the means that each of them has and before the next rainy season begins:",
    ],
    [
      "O",
      "(a)",
      "To read every gauge at least once a week, and to publish the readings within 10 days in a form that the towns can use;",
    ],
    ["O", "(b)", "To report to the Secretariat:"],
    ["O", "(i)", "Each gauge that has failed, with the date on which it was last seen to work and the likely cause;"],
    ["O", "(ii)", "Each repair; and"],
    [
      "O",
      "2.",
      "Requests the Director to collect the reports mentioned in paragraph 1 (b) above and to present them to the Meeting in 2028;",
    ],
    ["O", "II.", "Follow-up"],
    ["O", "3.", "Decides to set up a working group, whose terms of reference are annexed to the present resolution."],
    ["O", "Annex", "Terms of reference of the working group"],
    ["O", "1.", "The group has seven members, whom the Meeting elects for two years with due regard to the regions."],
    ["O", "2.", "It meets twice a year."],
  ],
  FR: [
    ["P", null, "La Réunion des autorités des lacs,"],
    [
      "P",
      null,
      "Rappelant sa résolution 12/4 du 9 mai 2019, dans laquelle elle a prié le Secrétariat de comparer les jauges de tous les États membres¹,",
    ],
    [
      "P",
      null,
      "Profondément préoccupée par la baisse du niveau de trois lacs pour la cinquième année de suite, qui oblige les villes à rationner l’eau\u00a0;",
    ],
    ["O", "I.", "Mesures"],
    [
      "O",
      "1.",
      "Exhorte les États membres, dans la limite de leurs moyens et avant le début de la prochaine saison des pluies\u00a0:",
    ],
    [
      "O",
      "a)",
      "À relever chaque jauge au moins une fois par semaine et à publier les relevés sous 10 jours dans une forme utile aux villes\u00a0;",
    ],
    ["O", "b)", "À signaler au Secrétariat\u00a0:"],
    ["O", "i)", "Chaque jauge en panne, avec la date de son dernier relevé et la cause probable de la panne\u00a0;"],
    ["O", "ii)", "Chaque réparation\u00a0;"],
    [
      "O",
      "2.",
      "Prie le Directeur de réunir les rapports visés à l’alinéa b) du paragraphe 1 et de les présenter à la Réunion en 2028\u00a0;",
    ],
    ["O", "II.", "Suivi"],
    ["O", "3.", "Décide de créer un groupe de travail, dont le mandat est annexé à la présente résolution."],
    ["O", "Annexe", "Mandat du groupe de travail"],
    ["O", "1.", "Le groupe compte sept membres, que la Réunion élit pour deux ans en tenant compte des régions."],
    ["O", "2.", "Il se réunit deux fois par an."],
  ],
  ES: [
    ["P", null, "La Reunión de Autoridades de los Lagos,"],
    [
      "P",
      null,
      "Recordando su resolución 12/4, de 9 de mayo de 2019, en la que pidió a la Secretaría que comparase los medidores de los Estados miembros,1",
    ],
    [
      "P",
      null,
      "Profundamente preocupada porque el nivel de tres lagos ha bajado por quinto año seguido y las ciudades ya racionan el agua, y",
    ],
    ["O", "I.", "Mediciones"],
    [
      "O",
      "1.",
      "Insta a los Estados miembros a que, en la medida de sus posibilidades y antes de la próxima estación de lluvias:",
    ],
    [
      "O",
      "a)",
      "Lean cada medidor al menos una vez por semana y publiquen las lecturas en 10 días de forma útil para las ciudades;",
    ],
    ["O", "b)", "Comuniquen a la Secretaría:"],
    ["O", "i)", "Cada medidor averiado, con la fecha de su última lectura y la causa probable de la avería;"],
    ["O", "ii)", "Cada reparación;"],
    [
      "O",
      "2.",
      "Solicita al Director que reúna los informes mencionados en el párrafo 1 b) y los presente a la Reunión en 2028;",
    ],
    ["O", "II.", "Seguimiento"],
    ["O", "3.", "Decide crear un grupo de trabajo, cuyo mandato figura en el anexo de la presente resolución."],
    ["O", "Anexo", "Mandato del grupo de trabajo"],
    ["O", "1.", "El grupo tiene siete miembros, que la Reunión elige por dos años teniendo en cuenta las regiones."],
    ["O", "2.", "Se reúne dos veces al año."],
  ],
  AR: [
    ["P", null, "إن اجتماع هيئات البحيرات،"],
    [
      "P",
      null,
      "إذ يشير إلى قراره 12/4 المؤرخ 9 أيار/مايو 2019، الذي طلب فيه إلى الأمانة أن تقارن بين مقاييس جميع الدول الأعضاء(1)،",
    ],
    [
      "P",
      null,
      "وإذ يساوره بالغ القلق لأن منسوب ثلاث بحيرات انخفض للسنة الخامسة على التوالي، ولأن المدن صارت تقنن المياه،",
    ],
    ["O", "أولا -", "القياسات"],
    ["O", "1 -", "يحث الدول الأعضاء على القيام بما يلي، في حدود إمكانات كل منها وقبل بداية موسم الأمطار المقبل:"],
    ["O", "(أ)", "قراءة كل مقياس مرة في الأسبوع على الأقل، ونشر القراءات في غضون 10 أيام في شكل تستفيد منه المدن؛"],
    ["O", "(ب)", "إبلاغ الأمانة بما يلي:"],
    ["O", "’1‘", "كل مقياس معطل، مع بيان تاريخ آخر قراءة له والسبب المرجح للعطل والمدة اللازمة لإصلاحه؛"],
    ["O", "’2‘", "كل عملية إصلاح؛"],
    [
      "O",
      "2 -",
      "يطلب إلى المدير أن يجمع التقارير المذكورة في الفقرة 1 (ب) أعلاه وأن يعرضها على الاجتماع في عام 2028؛",
    ],
    ["O", "ثانيا -", "المتابعة"],
    ["O", "3 -", "يقرر إنشاء فريق عامل ترد اختصاصاته في مرفق هذا القرار."],
    ["O", "المرفق", "اختصاصات الفريق العامل"],
    ["O", "1 -", "يتألف الفريق من سبعة أعضاء ينتخبهم الاجتماع لمدة سنتين مع مراعاة التوازن بين المناطق."],
    ["O", "2 -", "يجتمع الفريق مرتين في السنة."],
  ],
};

export const typed = ([, label, text]: Printed, gap = " "): string => (label ? label + gap + text : text);

/** Breaks a paragraph into lines of at most `width` characters, as a PDF has them. */
export function wrap(paragraph: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of paragraph.split(" ")) {
    if (lines.length > 0 && lines.at(-1)!.length + 1 + word.length <= width) lines[lines.length - 1] += ` ${word}`;
    else lines.push(word);
  }
  return lines;
}
