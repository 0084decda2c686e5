import { parse } from "graphql";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import type { DataRow, Document } from "../document.js";
import { DELEGATION, delegationCells, type Query, type WithDelegation } from "./query.js";

/** Returns the answers, totals and themes that the viewer may see. */
export async function readConsultation(query: Query): Promise<Document> {
  const { type, closesAt, questions, answers, myAnswer, totals, themes } = await query<Consultation>(CONSULTATION);
  if (type !== "Consultation") refuse(new NotFound());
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
  ];
  const columns =
    "record question_number question country_code delegation option rank text region bureau_count submitted_at";
  return { reference: closesAt.slice(0, 10), data: { columns: columns.split(" "), rows } };
}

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

function questionCells({ number, kind, text, options }: Question, option?: number): DataRow {
  // The options of a scale are only the labels of its two ends.
  const label = option && kind !== "SCALE" ? options[option - 1] : null;
  return { question_number: number, question: text, option, text: label };
}

const groupCells = ({ region, bureauCount }: Group): DataRow => ({ region: region?.code, bureau_count: bureauCount });

const ANSWER = `submittedAt ${DELEGATION} parts { questionNumber text choices }`;

const CONSULTATION = parse(`query ($id: ID!, $locale: Locale!) {
  node(id: $id) {
    type: __typename
    ... on Consultation {
      closesAt
      questions { number kind text(locale: $locale) options(locale: $locale) }
      answers { ${ANSWER} }
      myAnswer { ${ANSWER} }
      totals { questionNumber option bureauCount region { code } }
      themes { title(locale: $locale) groups { bureauCount region { code } } }
    }
  }
}`);

interface Consultation {
  type: string;
  closesAt: string;
  questions: Question[];
  answers: Answer[];
  myAnswer: Answer | null;
  totals: (Group & { questionNumber: number; option: number })[];
  themes: { title: string; groups: Group[] }[];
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
  region: { code: string } | null;
}
