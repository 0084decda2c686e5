import type { Database } from "../../../platform/database/database.js";
import { InvalidInput } from "../../../platform/graphql/domain-errors.js";
import { requireId } from "../../../platform/graphql/input.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { type ErrorReason, REASONS } from "../../error-reason.enums.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { refuseInput } from "../../refusals.js";
import { requireSecretariat } from "../delegation-access.js";
import { delegationsOf } from "../delegation-rosters.js";
import { MOST_ROWS } from "../enrolment.rules.js";
import { CsvRefused } from "./csv.rules.js";
import type { ReadDelegateListInput } from "./delegate-list.inputs.js";
import { type ListAnswers, readDelegateList } from "./delegate-list.rules.js";
import { DelegateList } from "./delegate-list.types.js";
import { readInProcess } from "./workbook/read-in-process.js";
import { isListProblem, listProblem, type ListProblem } from "./list-problem.rules.js";

/** Reads lists of delegates from files. Changes nothing. */
export class DelegateListService {
  constructor(private readonly database: Database) {}

  async read(viewer: Viewer, input: ReadDelegateListInput): Promise<DelegateList> {
    const id = requireId(input.conferenceId);
    const delegations = await this.database.read(async (tx) => {
      await requireSecretariat(tx, viewer, id);
      return delegationsOf(tx, id);
    });
    const { file, workbook } = input;
    if ((file == null) === (workbook == null))
      refuseInput(file == null ? "VALUE_MISSING" : "VALUES_CONFLICT", "file", "Send either file or workbook.");
    const [field, answers] = [workbook == null ? "file" : "workbook", answersIn(input)];
    const reading =
      workbook == null
        ? readCsvList(file!, delegations, answers)
        : await readInProcess({ workbook, delegations, answers });
    if (isListProblem(reading)) return refuseList("VALUE_INVALID", field, reading);
    if ("reason" in reading) return refuseInput(reading.reason, field, reading.detail ?? REASONS[reading.reason]);
    const count = reading.people?.people.length ?? 0;
    if (count > MOST_ROWS) {
      const message = `The list has ${count} people. Divide it into lists of up to ${MOST_ROWS}.`;
      refuseList("VALUE_OUT_OF_RANGE", field, listProblem("TOO_MANY_PEOPLE", message, count, MOST_ROWS));
    }
    return new DelegateList(reading);
  }
}

const readCsvList: typeof readDelegateList = (file, delegations, answers) => {
  try {
    return readDelegateList(file, delegations, answers);
  } catch (error) {
    if (!(error instanceof CsvRefused)) throw error;
    return refuse(new InvalidInput("VALUE_INVALID", "file", error.message, error.place));
  }
};

function refuseList(reason: ErrorReason, field: string, problem: ListProblem): never {
  return refuse(Object.assign(new InvalidInput(reason, field, problem.message), { problem }));
}

function answersIn(input: ReadDelegateListInput): ListAnswers {
  return {
    sheets: input.sheets ?? null,
    columns: new Map(input.columns.map(({ column, content }) => [column, content])),
    functions: new Map(input.functions.map((answer) => [answer.text, answer.function ?? null])),
    languages: new Map(input.languages.map((answer) => [answer.text, answer.language ?? null])),
    countries: new Map(input.countries.map(({ text, country }) => [text, country ?? null])),
    countryFromAbove: input.countryFromAbove ?? null,
  };
}
