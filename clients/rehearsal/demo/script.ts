import type { Translations } from "../regions.js";

/** What one region says. data/demo/live-meeting.json has the five parts, in the order of `REGIONS`. */
export interface Part {
  /** The first three become its priorities, and its text is about the first. */
  readonly ideas: readonly Idea[];
  readonly text: PartText;
}

interface Idea {
  readonly kind: string;
  readonly body: Translations;
  /** The plenary's chair joins the priorities that have the same one. */
  readonly meaning?: string;
}

export interface PartText {
  readonly title: Translations;
  readonly preamble: Translations;
  /** The operative paragraph. `{}` stands for the words that are negotiated. */
  readonly recommendation: Translations;
  /** Whether another region has the same paragraph with other words. */
  readonly isTwin?: boolean;
  readonly proposed: Wording;
  /** What a delegation asks for in the region. */
  readonly change?: Demand;
  /** What a delegation asks for in the plenary, after it has taken the text out of the list. */
  readonly objection?: Demand;
}

interface Wording {
  readonly words: Translations;
  /** The share of the room that is against these words as an amendment. */
  readonly opposition: number;
}

export interface Demand extends Wording {
  readonly reason: Translations;
}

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

/** Returns the operative paragraph of a text with these words in the place of `{}`. */
export function withWords({ recommendation }: PartText, { words }: Wording): Translations {
  const fill = (key: keyof Translations): string => recommendation[key].replace("{}", words[key]);
  return { en: fill("en"), fr: fill("fr"), es: fill("es"), ar: fill("ar") };
}

/** Returns whether a text is these words, in any language. */
export const says = (words: Translations, text: string | null): boolean => Object.values(words).includes(text);

/** Returns the prepared text that has this title, if any. A merged text has the title of its first source. */
export const textTitled = (parts: readonly Part[], title: string): PartText | undefined =>
  parts.find(({ text }) => says(text.title, title))?.text;

/** Returns the prepared wording that an amendment proposes. That of a visitor has none. */
export function wordingOf(parts: readonly Part[], paragraph: string | null): Wording | Demand | undefined {
  const wordingsOf = (text: PartText): Wording[] =>
    [text.proposed, text.change ?? [], text.objection ?? []]
      .flat()
      .filter((wording) => says(withWords(text, wording), paragraph));
  return parts.flatMap(({ text }) => wordingsOf(text))[0];
}
