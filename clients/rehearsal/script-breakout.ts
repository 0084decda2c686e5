import { LOCALES, textIn } from "./phrases.js";
import type { SeededRandom } from "./random.js";
import type { Translations } from "./regions.js";
import type { BreakoutScript, IdeaScript } from "./script-types.js";

/** The agenda item of the plenary that shows the table of all regions. */
export const PRIORITIES_ITEM = "The priorities of the regions";

export const QUESTION: Translations = {
  en: "What holds our bureaus back?",
  fr: "Qu’est-ce qui freine nos bureaux\u00a0?",
  es: "¿Qué frena a nuestras oficinas?",
  ar: "ما الذي يعيق عمل مكاتبنا؟",
};

/** Invented, like everything in a simulated conference. In the sentences below they replace `{s}`. */
export const TOPICS: readonly Translations[] = [
  { en: "Border posts", fr: "Postes frontières", es: "Puestos fronterizos", ar: "المعابر الحدودية" },
  { en: "Cybercrime", fr: "Cybercriminalité", es: "Ciberdelincuencia", ar: "الجريمة السيبرية" },
  { en: "Fingerprints", fr: "Empreintes digitales", es: "Huellas dactilares", ar: "بصمات الأصابع" },
  { en: "Seized assets", fr: "Avoirs saisis", es: "Bienes incautados", ar: "الأصول المحجوزة" },
  { en: "Night duty", fr: "Service de nuit", es: "Servicio nocturno", ar: "المناوبة الليلية" },
];

const SENTENCES: readonly (readonly [IdeaScript["kind"], Translations])[] = [
  [
    "CHALLENGE",
    {
      en: "{s}: we have too few trained officers.",
      fr: "{s}\u00a0: nous manquons d’agents formés.",
      es: "{s}: nos faltan agentes formados.",
      ar: "{s}: ينقصنا موظفون مدربون.",
    },
  ],
  [
    "CHALLENGE",
    {
      en: "{s}: answers from abroad come too late.",
      fr: "{s}\u00a0: les réponses de l’étranger arrivent trop tard.",
      es: "{s}: las respuestas del extranjero llegan tarde.",
      ar: "{s}: تصل الردود من الخارج متأخرة.",
    },
  ],
  [
    "GOOD_PRACTICE",
    {
      en: "{s}: a monthly call with our neighbours has helped.",
      fr: "{s}\u00a0: un appel mensuel avec nos voisins nous a aidés.",
      es: "{s}: una llamada mensual con los vecinos ha ayudado.",
      ar: "{s}: أفادنا اتصال شهري مع جيراننا.",
    },
  ],
  [
    "REQUEST",
    {
      en: "{s}: we ask for a course in the region.",
      fr: "{s}\u00a0: nous demandons un cours dans la région.",
      es: "{s}: pedimos un curso en la región.",
      ar: "{s}: نطلب دورة تدريبية في المنطقة.",
    },
  ],
];

/** Writes what the delegations that are present post, support, name as their priorities and answer in the straw poll. */
export function writeBreakoutScript(members: readonly string[], random: SeededRandom): BreakoutScript {
  const topics = TOPICS.map((_topic, index) => index);
  const all = topics.flatMap((topic) => SENTENCES.map(([kind, sentence]) => ({ topic, kind, sentence })));
  const ideas = random
    .sample(all, members.length > 0 ? members.length + 3 : 0)
    .map(({ topic, kind, sentence }): IdeaScript => {
      const [who, ...supporters] = random.sample(members, random.int(1, 6));
      const locale = random.pick(LOCALES);
      const words = textIn(sentence, locale).replace("{s}", textIn(TOPICS[topic]!, locale));
      return { who: who!, after: random.seconds(5, 90), kind, locale, words, topic, supporters };
    });
  return {
    hidesNames: random.maybe(0.2),
    ideas,
    priorities: members.map((who) => ({
      who,
      topics: random.sample(topics, random.int(1, 3)),
      after: random.seconds(5, 40),
    })),
    answers: members.map((who) => ({ who, option: random.pick([1, 1, 1, 2, 3]), after: random.seconds(2, 20) })),
  };
}
