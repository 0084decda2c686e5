import type { Locale } from "../../../platform/graphql/locale.js";
import type { Ballot } from "../ballot.entity.js";
import { BallotMode } from "../ballot.enums.js";

type Asked = Pick<Ballot, "question" | "amendmentId" | "motionKind" | "mode">;

/**
 * Returns what Yes does in a ballot, for a motion and for a question in the chair's own wording. Returns null for the
 * default question on a text or an amendment, which says it itself.
 */
export function meaningOfYes({ question, amendmentId, motionKind, mode }: Asked, locale: Locale): string | null {
  if (motionKind === null && isDefaultQuestion(question)) return null;
  const language = locale.toLowerCase() as Lowercase<`${Locale}`>;
  if (motionKind !== null && mode === BallotMode.CONSENSUS) return WITHOUT_OBJECTION[motionKind][language];
  return SENTENCES[motionKind ?? (amendmentId === null ? "TEXT" : "AMENDMENT")][language];
}

/** Recognises what `questionOnText()` and `questionOnAmendment()` write. */
const isDefaultQuestion = (question: string): boolean =>
  /^Shall \S+, (an amendment to )?“/.test(question) && question.endsWith("”, be adopted?");

const SENTENCES = {
  TEXT: {
    en: "Yes adopts the whole text.",
    ar: "التصويت بنعم يعتمد النص بأكمله.",
    fr: "Voter oui adopte l’ensemble du texte.",
    es: "Votar sí aprueba el texto en su conjunto.",
  },
  AMENDMENT: {
    en: "Yes adopts the amendment.",
    ar: "التصويت بنعم يعتمد التعديل.",
    fr: "Voter oui adopte l’amendement.",
    es: "Votar sí aprueba la enmienda.",
  },
  NO_ACTION: {
    en: "Yes sets the text aside without a vote on it. No keeps it before the round table.",
    ar: "التصويت بنعم ينحّي النص دون التصويت عليه. والتصويت بلا يبقيه معروضا على المائدة المستديرة.",
    fr: "Voter oui écarte le texte sans le mettre aux voix. Voter non en poursuit l’examen.",
    es: "Votar sí aparta el texto sin someterlo a votación. Votar no mantiene su examen.",
  },
  SEPARATE_VOTE: {
    en: "Yes keeps this part in the text. No removes it, and so does a tie.",
    ar: "التصويت بنعم يبقي هذا الجزء في النص. والتصويت بلا يحذفه، وكذلك تعادل الأصوات.",
    fr: "Voter oui maintient cette partie dans le texte. Voter non la supprime, de même qu’un partage égal des voix.",
    es: "Votar sí mantiene esta parte en el texto. Votar no la suprime, al igual que un empate.",
  },
} as const;

/** In a consensus, nobody says Yes. */
const WITHOUT_OBJECTION = {
  NO_ACTION: {
    en: "Without an objection, the text is set aside. After an objection, nothing is decided.",
    ar: "إن لم يكن هناك اعتراض يُنحّى النص. وعند الاعتراض لا يُتخذ قرار.",
    fr: "Sans objection, le texte est écarté. En cas d’objection, rien n’est décidé.",
    es: "Si no hay objeciones, el texto se aparta. Si hay una, no se decide nada.",
  },
  SEPARATE_VOTE: {
    en: "Without an objection, the chosen paragraphs stay. After an objection, nothing is decided.",
    ar: "إن لم يكن هناك اعتراض تبقى الفقرات المختارة. وعند الاعتراض لا يُتخذ قرار.",
    fr: "Sans objection, les paragraphes choisis sont maintenus. En cas d’objection, rien n’est décidé.",
    es: "Si no hay objeciones, los párrafos elegidos se mantienen. Si hay una, no se decide nada.",
  },
} as const;
