import type { Translations } from "../../../platform/graphql/locale.js";

/** The question of a ballot, with its translations. Only `question` is part of the proof. */
export interface Question {
  readonly question: string;
  readonly questionTranslations: Translations;
}

/** Returns the default question of a ballot on a whole text. A title without a translation stays in its own language. */
export function questionOnText(symbol: string, title: string, translations: Translations): Question {
  const { en = title, ar = title, fr = title, es = title } = translations;
  return {
    question: `Shall ${symbol}, “${en}”, be adopted?`,
    questionTranslations: {
      ar: `هل يُعتمد النص ${symbol} المعنون «${ar}»؟`,
      fr: `Faut-il adopter le texte ${symbol}, «\u00a0${fr}\u00a0»\u202f?`,
      es: `¿Se aprueba el texto ${symbol}, «${es}»?`,
    },
  };
}

/** Returns the default question of a ballot on an amendment to the text with this title. */
export function questionOnAmendment(symbol: string, title: string, translations: Translations): Question {
  const { en = title, ar = title, fr = title, es = title } = translations;
  return {
    question: `Shall ${symbol}, an amendment to “${en}”, be adopted?`,
    questionTranslations: {
      ar: `هل يُعتمد التعديل ${symbol} على النص المعنون «${ar}»؟`,
      fr: `Faut-il adopter ${symbol}, un amendement au texte «\u00a0${fr}\u00a0»\u202f?`,
      es: `¿Se aprueba ${symbol}, una enmienda al texto «${es}»?`,
    },
  };
}
