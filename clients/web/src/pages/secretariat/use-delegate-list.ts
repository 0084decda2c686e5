import {
  SecretariatEnrolDelegatesDocument,
  SecretariatReadDelegateListDocument,
} from "../../api/generated/secretariat.js";
import { useApp, useTimes } from "../../parts/app-context.js";
import { codeOf } from "../../parts/failure.js";
import { errorMessage } from "../../parts/action.js";
import { locale } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import { type Question, questionsAbout, valueOf } from "./list-answers.js";
import type { DelegateList, Line, ListAnswers } from "./types.js";

/** A list as the server has read it. */
export interface Reading {
  readonly file: string;
  readonly answers: ListAnswers;
  readonly list: DelegateList;
  readonly questions: readonly Question[];
  /** The effect of each line; null while there are questions. */
  readonly lines: readonly Line[] | null;
}

/** Returns functions that read and enrol a list of delegates. Both return an error message if this is not possible. */
export function useDelegateList(id: string) {
  const { api } = useApp();
  const times = useTimes();

  /** Enrols the people, or with `dryRun` only returns what this would change. */
  const enrol = async (lines: readonly Line[], dryRun: boolean): Promise<readonly Line[] | string> => {
    const rows = lines.map(({ number: line, country, name, function: place }) => ({
      line,
      country,
      name,
      function: place,
    }));
    const { data, error } = await api.urql
      .mutation(SecretariatEnrolDelegatesDocument, { input: { conferenceId: id, dryRun, rows } })
      .toPromise();
    const result = data?.enrolDelegates;
    if (!result) return errorMessage(codeOf(error) ?? "UNANSWERED", {}, times);
    if (!("rows" in result) || (!dryRun && result.__typename === "EnrolmentHasProblems"))
      return errorMessage(result.code, {}, times, result.message);
    const results = new Map(result.rows.map((row) => [row.number, row]));
    return lines.map((line) => ({ ...line, result: results.get(line.number) ?? null }));
  };

  const read = async (file: string, answers: ListAnswers): Promise<Reading | string> => {
    const variables = { id, locale: locale(), input: { conferenceId: id, file, ...answers } };
    const { data, error } = await api.urql
      .query(SecretariatReadDelegateListDocument, variables, { requestPolicy: "network-only" })
      .toPromise();
    const result = data?.readDelegateList;
    if (!result) return errorMessage(codeOf(error) ?? "UNANSWERED", {}, times);
    // The reason is about the file, so it is more useful than the general message for INVALID_INPUT.
    if (result.__typename !== "ReadDelegateListSuccess") return result.message;
    const { list } = result;
    const delegations = data.conference?.delegations ?? [];
    const questions = questionsAbout(list, delegations);
    if (questions.length > 0) return { file, answers, list, questions, lines: null };
    const names = new Map(delegations.map((one) => [valueOf(one), nameOf(one)]));
    const people = list.people.map(({ line: number, name, country, function: place }) => ({
      number,
      name,
      country: country!,
      delegation: names.get(country!) ?? country!,
      function: place!,
      result: null,
    }));
    const lines = people.length > 0 ? await enrol(people, true) : people;
    return typeof lines === "string" ? lines : { file, answers, list, questions, lines };
  };

  return { read, enrol };
}
