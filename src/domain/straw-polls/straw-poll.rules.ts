import type { Locale } from "../../platform/graphql/locale.js";
import { type ReplacedWord, replacedWords } from "./spelling.rules.js";
import type { StrawPoll } from "./straw-poll.entity.js";

/** Returns the question. The standard ones exist in all languages; the chair's own words stay as they are. */
export function questionOf(poll: StrawPoll, locale: Locale): string {
  return wordsOf(poll).ownQuestion ?? STANDARD[locale][poll.paragraphId === null ? "item" : "paragraph"];
}

/** The same for the options. */
export function optionsOf(poll: StrawPoll, locale: Locale): readonly string[] {
  return wordsOf(poll).ownOptions ?? STANDARD[locale].options;
}

export type Words = Pick<StrawPoll, "ownQuestion" | "ownOptions">;

/** Returns the chair's own words, after any correction. */
export function wordsOf({ ownQuestion, ownOptions, correctedQuestion, correctedOptions }: StrawPoll): Words {
  return correctedQuestion === null
    ? { ownQuestion, ownOptions }
    : { ownQuestion: correctedQuestion, ownOptions: correctedOptions };
}

/** Returns the words whose letters were corrected after the answers were given. */
export function replacedWordsOf(poll: StrawPoll): ReplacedWord[] {
  const corrected = textsOf(wordsOf(poll));
  return textsOf(poll).flatMap((asked, index) => replacedWords(asked, corrected[index]!));
}

export const textsOf = ({ ownQuestion, ownOptions }: Words): string[] => [ownQuestion ?? "", ...(ownOptions ?? [])];

const STANDARD = {
  AR: {
    item: "من يمكنه قبول ما اقتُرح للتو؟",
    paragraph: "من يمكنه قبول هذه الصيغة؟",
    options: ["نعم", "لا", "لم نقرر"],
  },
  EN: {
    item: "Who can live with what was just proposed?",
    paragraph: "Who can live with this wording?",
    options: ["Yes", "No", "Undecided"],
  },
  ES: {
    item: "¿Quién puede aceptar lo que se acaba de proponer?",
    paragraph: "¿Quién puede aceptar esta redacción?",
    options: ["Sí", "No", "Sin decidir"],
  },
  FR: {
    item: "Qui peut accepter ce qui vient d’être proposé\u00a0?",
    paragraph: "Qui peut accepter cette formulation\u00a0?",
    options: ["Oui", "Non", "Indécis"],
  },
} as const;
