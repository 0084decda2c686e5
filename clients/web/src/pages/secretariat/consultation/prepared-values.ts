import type {
  ConsultationOptionsQuery,
  ConsultationQuestionKind,
  ConsultationTextsQuery,
  Locale,
  SecretariatPrepareConsultationMutationVariables,
} from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { dateIn, localTime, withOffset } from "../../../parts/dates.js";
import { detectLanguage } from "../../../../../../common/detect-language.js";
import { BARE_ENDS, endsOf } from "../../../features/consultation/scale.js";
import {
  originalOf,
  readTitles,
  type Titles,
  type TranslatedTitle,
  writeTitles,
} from "../../../features/planning/titles.js";

type Input = SecretariatPrepareConsultationMutationVariables["input"];
type Option = NonNullable<Input["questions"][number]["options"]>[number];
type ConsultationOf<Query extends { node: unknown }> = Extract<Query["node"], { __typename: "Consultation" }>;

/** The limits of the API. */
export const LIMITS = { questions: 20, options: 20, themes: 25, title: 300, question: 1_000, option: 300 } as const;

export interface QuestionValues {
  readonly kind: ConsultationQuestionKind;
  readonly texts: Titles;
  /** In each language, one option per line. */
  readonly options: Titles;
  /** What 1 and 5 mean on a scale. */
  readonly low?: Titles;
  readonly high?: Titles;
}

export interface ClosingTime {
  /** On the clocks of the conference; empty until it is chosen. */
  readonly date: string;
  readonly time: string;
}

/** The values of the form for a consultation. */
export interface PreparedValues extends ClosingTime {
  readonly titles: Titles;
  readonly questions: readonly QuestionValues[];
}

export const NEW_QUESTION: QuestionValues = { kind: "TEXT", texts: {}, options: {} };
export const NEW_VALUES: PreparedValues = { titles: {}, date: "", time: "18:00", questions: [NEW_QUESTION] };

/** Returns the values of a prepared consultation. `written` is the language of its original words. */
export function readPrepared(
  texts: ConsultationOf<ConsultationTextsQuery>,
  options: ConsultationOf<ConsultationOptionsQuery>,
  timeZone: string,
  written: Locale,
): PreparedValues {
  return {
    titles: readWords({ ...texts, originalTitle: texts.title }, written),
    ...localTime(texts.closesAt, timeZone),
    questions: texts.questions.map((question, index) => {
      const { options: original, ar, en, fr, es } = options.questions[index]!;
      const read = (pick: (labels: readonly string[]) => string): Titles =>
        readWords({ originalTitle: pick(original), ar: pick(ar), en: pick(en), fr: pick(fr), es: pick(es) }, written);
      const common = { kind: question.kind, texts: readWords({ ...question, originalTitle: question.text }, written) };
      if (question.kind !== "SCALE") return { ...common, options: read((labels) => labels.join("\n")) };
      return {
        ...common,
        options: {},
        low: read((labels) => endsOf(labels)[0]),
        high: read((labels) => endsOf(labels)[1]),
      };
    }),
  };
}

export const readWords = (words: TranslatedTitle, written: Locale): Titles =>
  readTitles({ ...words, titleLocale: written });

/**
 * The API does not say in which language original words are. So all sentences decide together, because names such as "Africa"
 * mislead. In doubt it is `main`, the language in which the user writes.
 */
export function languageOf(sentences: readonly string[], languages: readonly Locale[], main: Locale): Locale {
  const detected = detectLanguage(sentences.join("\n"), main);
  return languages.includes(detected) ? detected : main;
}

/** Returns what is missing or wrong, by the name of its field. */
export function problemsOf(
  values: PreparedValues,
  timeZone: string,
  main: Locale,
  now: number,
): Record<string, string> {
  const problems = closingProblems(values, timeZone, now, t("consultation.mustBeFuture"));
  if (writeTitles(values.titles).title === null) problems[`title.${main}`] = t("consultation.needsTitle");
  for (const [index, { kind, texts, options }] of values.questions.entries()) {
    if (writeTitles(texts).title === null) problems[`${index}.text.${main}`] = t("consultation.needsQuestion");
    if (kind !== "CHOICE" && kind !== "RANK") continue;
    const original = writeTitles(options).title === null ? main : originalOf(options);
    const count = linesOf(options[original] ?? "").length;
    for (const language of new Set([original, ...(Object.keys(options) as Locale[])])) {
      const problem = optionsProblem(linesOf(options[language] ?? ""), language === original ? null : count);
      if (problem) problems[`${index}.options.${language}`] = problem;
    }
  }
  return problems;
}

/** `originals` is null for the original options. A translation has none or as many, because its lines are matched in order. */
function optionsProblem(lines: readonly string[], originals: number | null): string | null {
  if (originals === null && (lines.length < 2 || lines.length > LIMITS.options))
    return t("consultation.needsOptions", { most: LIMITS.options });
  if (originals !== null && lines.length > 0 && lines.length !== originals)
    return t("consultation.optionsDiffer", { count: originals });
  const repeated = lines.find((line, index) => lines.slice(0, index).some((earlier) => isSameOption(earlier, line)));
  if (repeated) return t("consultation.optionTwice", { option: repeated });
  const number = lines.findIndex((line) => [...line].length > LIMITS.option) + 1;
  return number > 0 ? t("consultation.optionTooLong", { number, limit: LIMITS.option }) : null;
}

const isSameOption = (a: string, b: string): boolean => a.toLowerCase() === b.toLowerCase();

export function closingProblems(
  closing: ClosingTime,
  timeZone: string,
  after: number,
  tooEarly: string,
): Record<string, string> {
  if (dateIn(closing.date) === "") return { date: t("consultation.needsDate") };
  if (closing.time === "") return { time: t("consultation.needsTime") };
  return Date.parse(momentOf(closing, timeZone)) > after ? {} : { date: tooEarly };
}

export const momentOf = ({ date, time }: ClosingTime, timeZone: string): string =>
  new Date(withOffset(date, time, timeZone)).toISOString();

/** Returns values without problems as the API expects them. */
export function writePrepared(
  values: PreparedValues,
  timeZone: string,
): Pick<Input, "title" | "titleTranslations" | "closesAt" | "questions"> {
  const { title, titleTranslations } = writeTitles(values.titles);
  const questions = values.questions.map((question) => {
    const { title: text, titleTranslations: textTranslations } = writeTitles(question.texts);
    return { kind: question.kind, text: text ?? "", textTranslations, options: writeOptions(question) };
  });
  return { title: title ?? "", titleTranslations, closesAt: momentOf(values, timeZone), questions };
}

function writeOptions({ kind, options, low = {}, high = {} }: QuestionValues): Option[] {
  if (kind === "TEXT") return [];
  if (kind === "SCALE")
    return [low, high].map((end, index) => {
      const { title, titleTranslations: translations } = writeTitles(end);
      return { text: title ?? BARE_ENDS[index]!, translations };
    });
  const { title, titleTranslations } = writeTitles(options);
  return linesOf(title ?? "").map((text, index) => ({
    text,
    translations: titleTranslations.map(({ locale, text: lines }) => ({ locale, text: linesOf(lines)[index]! })),
  }));
}

const linesOf = (text: string): string[] => text.split("\n").flatMap((line) => line.trim() || []);
