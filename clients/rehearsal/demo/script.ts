import type { Translations } from "../regions.js";

/** What the delegations say about one agenda item. data/demo/live-meeting.json has the stories. */
export interface Story {
  readonly subject: Translations;
  readonly topics: readonly Topic[];
  /** The last paragraph of each text on this item. */
  readonly request: Translations;
}

export interface Topic {
  readonly title: Translations;
  readonly ideas: readonly { readonly kind: string; readonly body: Translations }[];
  /** What a region proposes whose first priority this is. */
  readonly text: Readonly<Record<"title" | "preamble" | "recommendation", Translations>>;
}

/** The topic for the ideas of visitors, which the simulated chair cannot read. */
export const FURTHER_IDEAS: Translations = {
  en: "Further ideas",
  fr: "Autres idées",
  es: "Otras ideas",
  ar: "أفكار أخرى",
};

const NOTHING: Translations = { en: "", fr: "", es: "", ar: "" };

/** The words in the place of `{}` when a text is proposed, by paragraph. */
export const FIRST_WORDS: readonly Translations[] = [
  NOTHING,
  { en: "two years", fr: "deux ans", es: "dos años", ar: "سنتين" },
  NOTHING,
];

/** The amendments to every text. `opposition` is the share of the room that is against one. */
export const CHANGES: readonly { paragraph: number; words: Translations; opposition: number }[] = [
  { paragraph: 1, words: { en: "six months", fr: "six mois", es: "seis meses", ar: "ستة أشهر" }, opposition: 0.8 },
  {
    paragraph: 1,
    words: { en: "twelve months", fr: "douze mois", es: "doce meses", ar: "اثني عشر شهرا" },
    opposition: 0.25,
  },
  {
    paragraph: 2,
    words: {
      en: ", beginning with the smallest bureaus",
      fr: ", en commençant par les plus petits bureaux",
      es: ", empezando por las oficinas más pequeñas",
      ar: "، بدءا بأصغر المكاتب",
    },
    opposition: 0,
  },
];

/** The comments on every text. */
export const REMARKS: readonly { paragraph: number; body: Translations }[] = [
  {
    paragraph: 1,
    body: {
      en: "Two years is too long. Our officers need this now.",
      fr: "Deux ans, c’est trop long. Nos agents en ont besoin maintenant.",
      es: "Dos años es demasiado. Nuestros agentes lo necesitan ya.",
      ar: "سنتان مدة طويلة جدا، فموظفونا بحاجة إلى ذلك الآن.",
    },
  },
  {
    paragraph: 1,
    body: {
      en: "We need one budget year. We could accept that as the limit.",
      fr: "Il nous faut un exercice budgétaire. Nous pourrions accepter ce délai.",
      es: "Necesitamos un ejercicio presupuestario. Podríamos aceptar ese plazo.",
      ar: "نحتاج إلى سنة مالية واحدة، ويمكننا قبولها مهلة.",
    },
  },
  {
    paragraph: 2,
    body: {
      en: "Small bureaus cannot do this alone. They should be helped first.",
      fr: "Les petits bureaux n’y arriveront pas seuls. Il faut les aider en premier.",
      es: "Las oficinas pequeñas no pueden hacerlo solas. Hay que ayudarlas primero.",
      ar: "لا تستطيع المكاتب الصغيرة ذلك وحدها، وينبغي مساعدتها أولا.",
    },
  },
];

/** The answer to a visitor's comment. */
export const REPLY: Translations = {
  en: "Thank you. Would you propose a wording? We are ready to support it.",
  fr: "Merci. Voulez-vous proposer un libellé\u00a0? Nous sommes prêts à l’appuyer.",
  es: "Gracias. ¿Quiere proponer una redacción? Estamos dispuestos a apoyarla.",
  ar: "شكرا لكم. هل تقترحون صياغة؟ نحن مستعدون لتأييدها.",
};

export const FOLLOW_UP_ACTION: Translations = {
  en: "Name the contact point and train a deputy (invented).",
  fr: "Désigner le point de contact et former un suppléant (fictif).",
  es: "Designar el punto de contacto y formar a un suplente (ficticio).",
  ar: "تعيين جهة الاتصال وتدريب نائب لها (خيالي).",
};

/** Returns a preambular paragraph and two operative ones. `{}` stands for the words that are negotiated. */
export function paragraphsOf({ request }: Story, { text }: Topic): Translations[] {
  return [text.preamble, text.recommendation, request];
}

/** Returns a paragraph of a story with these words in the place of `{}`. */
export function withWords(paragraph: Translations, words: Translations): Translations {
  const fill = (key: keyof Translations): string => paragraph[key].replace("{}", words[key]);
  return { en: fill("en"), fr: fill("fr"), es: fill("es"), ar: fill("ar") };
}
