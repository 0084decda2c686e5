import type {
  ConsultationOptionsQuery,
  ConsultationQuestionKind,
  ConsultationTextsQuery,
  Locale,
  SecretariatPrepareConsultationMutationVariables,
} from "../../../api/generated/types.js";
import { localTime, withOffset } from "../../../parts/dates.js";
import { readTitles, type Titles, writeTitles } from "../../../features/planning/titles.js";

type Input = SecretariatPrepareConsultationMutationVariables["input"];
type ConsultationOf<Query extends { node: unknown }> = Extract<Query["node"], { __typename: "Consultation" }>;

export interface QuestionValues {
  readonly kind: ConsultationQuestionKind;
  readonly texts: Titles;
  /** In each language, one option per line. */
  readonly options: Titles;
}

/** The values of the form for a consultation. */
export interface PreparedValues {
  readonly titles: Titles;
  /** On the clocks of the conference; empty until it is chosen. */
  readonly date: string;
  readonly time: string;
  readonly questions: readonly QuestionValues[];
}

export const NEW_QUESTION: QuestionValues = { kind: "TEXT", texts: {}, options: {} };
export const NEW_VALUES: PreparedValues = { titles: {}, date: "", time: "18:00", questions: [NEW_QUESTION] };

/** Returns the values of a prepared consultation. */
export function readPrepared(
  texts: ConsultationOf<ConsultationTextsQuery>,
  options: ConsultationOf<ConsultationOptionsQuery>,
  timeZone: string,
): PreparedValues {
  const lines = (list: readonly string[]): string => list.join("\n");
  return {
    titles: readTitles({ ...texts, originalTitle: texts.title }),
    ...localTime(texts.closesAt, timeZone),
    questions: texts.questions.map(({ kind, text, ar, en, fr, es }, index) => {
      const one = options.questions[index]!;
      return {
        kind,
        texts: readTitles({ originalTitle: text, ar, en, fr, es }),
        options: readTitles({
          originalTitle: lines(one.options),
          ar: lines(one.ar),
          en: lines(one.en),
          fr: lines(one.fr),
          es: lines(one.es),
        }),
      };
    }),
  };
}

/** Returns the values as the API expects them; null if a title, a question, an option or the closing time is missing. */
export function writePrepared(
  { titles, date, time, questions }: PreparedValues,
  timeZone: string,
): Pick<Input, "title" | "titleTranslations" | "closesAt" | "questions"> | null {
  const { title, titleTranslations } = writeTitles(titles);
  const written = questions.map(writeQuestion);
  if (title === null || date === "" || time === "" || written.some((one) => one === null)) return null;
  const closesAt = new Date(withOffset(date, time, timeZone)).toISOString();
  return { title, titleTranslations, closesAt, questions: written.flatMap((one) => one ?? []) };
}

function writeQuestion({ kind, texts, options }: QuestionValues): Input["questions"][number] | null {
  const { title: text, titleTranslations: textTranslations } = writeTitles(texts);
  if (text === null) return null;
  if (kind === "TEXT") return { kind, text, textTranslations };
  const { title: original, titleTranslations: translations } = writeTitles(options);
  if (original === null) return null;
  const translated = translations.map(({ locale, text: list }) => ({ locale, lines: linesOf(list) }));
  return {
    kind,
    text,
    textTranslations,
    options: linesOf(original).map((option, index) => ({
      text: option,
      translations: translated.flatMap(({ locale, lines }): { locale: Locale; text: string }[] =>
        lines[index] ? [{ locale, text: lines[index] }] : [],
      ),
    })),
  };
}

const linesOf = (text: string): string[] => text.split("\n").flatMap((line) => line.trim() || []);
