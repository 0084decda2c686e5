import { parse } from "graphql";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import type { DataRow, Document } from "../document.js";
import { DELEGATION, delegationCells, type Query, type WithDelegation } from "./query.js";

/** Returns the published figures and themes; if internal, the answers, figures and themes that the viewer may see. */
export async function readConsultation(query: Query, _locale: Locale, isInternal: boolean): Promise<Document> {
  const { type, publishedFigures } = await query<{ type: string; publishedFigures: string | null }>(PUBLICATION);
  if (type !== "Consultation") refuse(new NotFound());
  const seen = await query<Consultation>(CONSULTATION, {
    isInternal,
    publishedAs: isInternal ? null : publishedFigures,
  });
  const consultation = isInternal ? seen : asPublished(publishedFigures ? seen : { ...seen, results: null });
  const { closesAt, questions, answers = [], myAnswer, totals = [], themes = [] } = consultation;
  const rows: DataRow[] = [
    ...(answers.length === 0 && myAnswer ? [myAnswer] : answers).flatMap((answer) => rowsOf(answer, questions)),
    ...totals.map((total) => ({
      record: "TOTAL",
      ...questionCells(questions[total.questionNumber - 1]!, total.option),
      ...groupCells(total),
    })),
    ...themes.flatMap(({ title: text, groups }) =>
      (groups.length > 0 ? groups.map(groupCells) : [{}]).map((cells) => ({ record: "THEME", text, ...cells })),
    ),
    ...countRows(consultation),
  ];
  const columns =
    "record question_number question country_code delegation option rank text region bureau_count submitted_at region_name is_exact";
  return { reference: closesAt.slice(0, 10), data: { columns: columns.split(" "), rows } };
}

/** Takes `totals` and `themes` from `results`, because only that field shows the secretariat what others get. */
function asPublished(consultation: Consultation): Consultation {
  const { questions = [], themes = [] } = consultation.results ?? {};
  const groupsOf = ({ count, regions }: Tally): Group[] =>
    consultation.publishedFigures === "TOTALS"
      ? [{ region: null, bureauCount: count }]
      : regions.map(({ region, count: bureauCount }) => ({ region, bureauCount }));
  const isTotal = ({ count, isExact, regions }: Tally): boolean =>
    regions.length > 0 || (isExact && count >= MIN_TOTAL);
  return {
    ...consultation,
    totals: questions.flatMap(({ options }, index) =>
      options.flatMap((tally, nth) =>
        isTotal(tally)
          ? groupsOf(tally).map((group) => ({ ...group, questionNumber: index + 1, option: nth + 1 }))
          : [],
      ),
    ),
    themes: themes.map(({ theme, mentions }) => ({ title: theme.title, groups: groupsOf(mentions) })),
  };
}

/** `Consultation.totals` has no smaller number. */
const MIN_TOTAL = 5;

/** Returns one row for each text and for each chosen option. */
function rowsOf(answer: Answer, questions: readonly Question[]): DataRow[] {
  const common = { record: "ANSWER", ...delegationCells(answer), submitted_at: answer.submittedAt };
  return answer.parts.flatMap(({ questionNumber, text, choices }): DataRow[] => {
    const question = questions[questionNumber - 1]!;
    if (text !== "") return [{ ...common, ...questionCells(question), text }];
    return choices.map((option, index) => ({
      ...common,
      ...questionCells(question, option),
      rank: question.kind === "RANK" ? index + 1 : null,
    }));
  });
}

/** Returns the figures of the secretariat, or the published totals. Regional figures for others are all in TOTAL and THEME. */
function countRows({ results, publishedFigures, questions }: Consultation): DataRow[] {
  if (!results || (results.answerCount === null && publishedFigures !== "TOTALS")) return [];
  const answerRows = (count: number | null, cells: DataRow = {}): DataRow[] =>
    count === null ? [] : [{ record: "ANSWER_COUNT", ...cells, bureau_count: count, is_exact: true }];
  return [
    ...answerRows(results.answerCount),
    ...results.questions.flatMap(({ answerCount, options }, index) => [
      ...answerRows(answerCount, questionCells(questions[index]!)),
      ...options.flatMap((tally, nth) => tallyRows("OPTION_COUNT", questionCells(questions[index]!, nth + 1), tally)),
    ]),
    ...results.themes.flatMap(({ theme, mentions }) => tallyRows("THEME_COUNT", { text: theme.title }, mentions)),
  ];
}

/** The parts by region have a record of their own, so that the sum of one record counts nobody twice. */
function tallyRows(record: string, cells: DataRow, { count, isExact, regions }: Tally): DataRow[] {
  return [
    { record, ...cells, bureau_count: count, is_exact: isExact },
    ...regions.map(({ region, count: bureauCount }) => ({
      record: `REGION_${record}`,
      ...cells,
      ...groupCells({ region, bureauCount }),
      is_exact: true,
    })),
  ];
}

function questionCells({ number, kind, text, options }: Question, option?: number): DataRow {
  // The options of a scale are only the labels of its two ends.
  const label = option && kind !== "SCALE" ? options[option - 1] : null;
  return { question_number: number, question: text, option, text: label };
}

const groupCells = ({ region, bureauCount }: Group): DataRow => ({
  region: region?.code,
  region_name: region?.name,
  bureau_count: bureauCount,
});

const ANSWER = `submittedAt ${DELEGATION} parts { questionNumber text choices }`;

const REGION = "region { code name(locale: $locale) }";
const TALLY = `count isExact regions { count ${REGION} }`;

const PUBLICATION = parse(
  "query ($id: ID!) { node(id: $id) { type: __typename ... on Consultation { publishedFigures } } }",
);

const CONSULTATION = parse(`query ($id: ID!, $locale: Locale!, $isInternal: Boolean!, $publishedAs: PublishedFigures) {
  node(id: $id) {
    ... on Consultation {
      closesAt
      questions { number kind text(locale: $locale) options(locale: $locale) }
      ... @include(if: $isInternal) {
        answers { ${ANSWER} }
        myAnswer { ${ANSWER} }
        totals { questionNumber option bureauCount ${REGION} }
        themes { title(locale: $locale) groups { bureauCount ${REGION} } }
      }
      publishedFigures
      results(publishedAs: $publishedAs) {
        answerCount
        questions { answerCount options { ${TALLY} } }
        themes { theme { title(locale: $locale) } mentions { ${TALLY} } }
      }
    }
  }
}`);

interface Consultation {
  closesAt: string;
  questions: Question[];
  answers?: Answer[];
  myAnswer?: Answer | null;
  totals?: (Group & { questionNumber: number; option: number })[];
  themes?: { title: string; groups: Group[] }[];
  publishedFigures: string | null;
  results: {
    answerCount: number | null;
    questions: { answerCount: number | null; options: Tally[] }[];
    themes: { theme: { title: string }; mentions: Tally }[];
  } | null;
}

interface Tally {
  count: number;
  isExact: boolean;
  regions: { count: number; region: Group["region"] }[];
}

interface Question {
  number: number;
  kind: string;
  text: string;
  options: string[];
}

interface Answer extends WithDelegation {
  submittedAt: string | null;
  parts: { questionNumber: number; text: string; choices: number[] }[];
}

interface Group {
  bureauCount: number;
  region: { code: string; name: string } | null;
}
