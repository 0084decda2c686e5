import {
  SecretariatEnrolDelegatesDocument,
  SecretariatReadDelegateListDocument,
} from "../../../api/generated/secretariat.js";
import type { DelegateRowInput } from "../../../api/generated/types.js";
import { queryServer } from "../../../live/repeated-queries.js";
import { useApp, useTimes } from "../../../parts/app-context.js";
import { codeOf } from "../../../parts/failure.js";
import { errorMessage } from "../../../parts/forms/action.js";
import { loadRefusals, locale } from "../../../messages/messages.js";
import { nameOf } from "../../../parts/names.js";
import { type Question, questionsAbout, valueOf } from "./list-answers.js";
import type { DelegateList, Line, ListAnswers, ListFile } from "../parts/types.js";
import { listRefusal } from "./list-refusal.js";

/** A list as the server has read it. */
export interface Reading {
  readonly file: ListFile;
  readonly answers: ListAnswers;
  readonly list: DelegateList;
  readonly questions: readonly Question[];
  /** The effect of each line; null while there are questions. */
  readonly lines: readonly Line[] | null;
}

/** Enrols the people, or with `dryRun` only returns what this would change. Returns an error message if that fails. */
export type Enrol = (lines: readonly Line[], dryRun: boolean) => Promise<readonly Line[] | string>;

/** Returns functions that read and enrol a list of delegates. Both return an error message if this is not possible. */
export function useDelegateList(id: string) {
  // Without the cache, which would put the whole file into the key of each line and need minutes for a long list.
  const client = useApp().api.uncached.urql;
  const times = useTimes();

  const enrol: Enrol = async (lines, dryRun) => {
    const rows = lines.map(rowOf);
    const { data, error } = await client
      .mutation(SecretariatEnrolDelegatesDocument, { input: { conferenceId: id, dryRun, rows } })
      .toPromise();
    const result = data?.enrolDelegates;
    if (!result) return errorMessage(codeOf(error) ?? "UNANSWERED", {}, times);
    await loadRefusals();
    if ("rows" in result && (dryRun || result.__typename !== "EnrolmentHasProblems"))
      return lines.map((line, index) => ({ ...line, result: result.rows[index]! }));
    return errorMessage(result.code, {}, times, result.message);
  };

  const read = async (file: ListFile, answers: ListAnswers): Promise<Reading | string> => {
    const variables = { id, locale: locale(), input: { conferenceId: id, ...file, ...answers } };
    const { data, error } = await queryServer(client, SecretariatReadDelegateListDocument, variables);
    const result = data?.readDelegateList;
    if (!result) return errorMessage(codeOf(error) ?? "UNANSWERED", {}, times);
    if (result.__typename !== "ReadDelegateListSuccess") {
      await loadRefusals();
      return listRefusal(result, times);
    }
    const { list } = result;
    const delegations = data.conference?.delegations ?? [];
    const questions = questionsAbout(list, delegations);
    if (questions.length > 0 || list.sheets.some(({ isRead }) => isRead === null))
      return { file, answers, list, questions, lines: null };
    const names = new Map(delegations.map((one) => [valueOf(one), nameOf(one)]));
    const people = list.people.map((person) => ({
      ...person,
      number: person.line,
      country: person.country!,
      delegation: names.get(person.country!) ?? person.country!,
      function: person.function!,
      isNameConfirmed: false,
      result: null,
    }));
    const lines = people.length > 0 ? await enrol(people, true) : people;
    return typeof lines === "string" ? lines : { file, answers, list, questions, lines };
  };

  return { read, enrol };
}

function rowOf(line: Line): DelegateRowInput {
  const { sheet, country, name, email, language } = line;
  const row = { line: line.number, sheet, country, name, function: line.function, email, language };
  // Left out where possible, so that the longest list fits into one request.
  return line.isNameConfirmed ? { ...row, isNameConfirmed: true } : row;
}
