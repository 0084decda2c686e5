import { type ChangeEvent, useId, useRef, useState } from "react";
import { t } from "../../../messages/messages.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { Problem } from "../../../parts/problem.js";
import { CheckedList } from "./checked-list.js";
import { forgetFile } from "../parts/forget-file.js";
import { openList } from "./list-file.js";
import { ListQuestions } from "./list-questions.js";
import { ListSample } from "./list-sample.js";
import { SheetChoice } from "./sheet-choice.js";
import type { Conference, DelegateList, ListAnswers, ListFile } from "../parts/types.js";
import { type Reading, useDelegateList } from "./use-delegate-list.js";
import { WideOnly } from "../parts/wide-only.js";
import "./enrolment.css";
import { AddDelegationDialog } from "../set-up/add-delegation-dialog.js";

const NO_ANSWERS: ListAnswers = { columns: [], functions: [], languages: [], countries: [] };
/** The page names the cause if it cannot read one of the last two. */
const FILE_TYPES = ".xlsx,.xlsm,.csv,.tsv,.txt,text/csv,text/plain,.xls,.ods";

/**
 * Enrols delegates from a workbook or a CSV file. The server first reads it and asks what it cannot know, then checks every line
 * without changing anything. Lines with problems are left out when the list is enrolled.
 */
export function Enrolment({ conference }: { readonly conference: Conference }) {
  const { read, enrol } = useDelegateList(conference.id);
  const { reading, problem, isChecking, choose, check } = useReading(read);
  const [isEnrolling, setEnrolling] = useState(false);
  const label = useId();
  return (
    <>
      <h1>{t("list.title")}</h1>
      <p>{t("list.words")}</p>
      <WideOnly>
        <ListSample conferenceId={conference.id} />
        <fieldset className="list-source" disabled={isEnrolling}>
          <label htmlFor={label}>{t("list.choose")}</label>
          <input
            id={label}
            type="file"
            accept={FILE_TYPES}
            onClick={forgetFile}
            onChange={(event) => void choose(event)}
          />
          {reading && (
            <SheetChoice
              sheets={reading.list.sheets}
              onChoose={(sheets) => void check(reading.file, { ...NO_ANSWERS, sheets })}
            />
          )}
        </fieldset>
        <Problem message={problem} />
        {isChecking && (
          <label className="list-progress">
            {t("list.reading")}
            <progress />
          </label>
        )}
        {reading && reading.questions.length > 0 && (
          <Questions conference={conference} reading={reading} isBusy={isChecking} check={check} />
        )}
        {reading?.lines && !isChecking && !problem && (
          <CheckedList
            conferenceId={conference.id}
            checked={reading.lines}
            withoutName={linesWithoutName(reading.list)}
            language={conference.workingLanguages[0]!}
            enrol={enrol}
            onBusy={setEnrolling}
          />
        )}
        {reading && hasAnswers(reading.answers) && !isEnrolling && (
          <button
            type="button"
            className="button"
            onClick={() => void check(reading.file, { ...NO_ANSWERS, sheets: reading.answers.sheets ?? null })}
          >
            {t("list.again")}
          </button>
        )}
      </WideOnly>
    </>
  );
}

interface QuestionsProps {
  readonly conference: Conference;
  readonly reading: Reading;
  readonly isBusy: boolean;
  readonly check: (file: ListFile, answers: ListAnswers) => Promise<void>;
}

/** A delegation that is added here answers its question, and the list is read again. */
function Questions({ conference, reading, isBusy, check }: QuestionsProps) {
  const openDialog = useDialogs();
  const answer = (answers: ListAnswers): void => void check(reading.file, withAnswers(reading.answers, answers));
  const add = (text: string): void =>
    openDialog((close) => (
      <AddDelegationDialog
        conferenceId={conference.id}
        listed={text}
        onAdded={(country) => answer({ ...NO_ANSWERS, countries: [{ text, country }] })}
        onClose={close}
      />
    ));
  const onAdd = conference.myParticipation?.isSecretariat ? add : null;
  return (
    <ListQuestions list={reading.list} questions={reading.questions} isBusy={isBusy} onAnswer={answer} onAdd={onAdd} />
  );
}

/** Keeps what the server has made of the chosen file. Only the response to the last request counts. */
function useReading(read: ReturnType<typeof useDelegateList>["read"]) {
  const [reading, setReading] = useState<Reading | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const [isChecking, setChecking] = useState(false);
  const requests = useRef(0);
  const start = (): number => {
    setChecking(true);
    setProblem(null);
    return (requests.current += 1);
  };
  const end = (result: Reading | string): void => {
    setChecking(false);
    if (typeof result === "string") setProblem(result);
    else setReading(result);
  };
  const check = async (file: ListFile, answers: ListAnswers): Promise<void> => {
    const request = start();
    const result = await read(file, answers);
    if (request === requests.current) end(result);
  };
  const choose = async ({ target }: ChangeEvent<HTMLInputElement>): Promise<void> => {
    const chosen = target.files?.[0];
    if (!chosen) return;
    const request = start();
    setReading(null);
    const list = await openList(chosen);
    if (request !== requests.current) return;
    if (typeof list === "string") end(t(list));
    else await check(list, NO_ANSWERS);
  };
  return { reading, problem, isChecking, choose, check };
}

function linesWithoutName(list: DelegateList): string[] {
  if (list.sheets.filter(({ isRead }) => isRead).length < 2) return list.linesWithoutName.map(String);
  return list.sheets.flatMap(({ name, linesWithoutName: lines }) => lines.map((line) => `${line} (${name})`));
}

function withAnswers(earlier: ListAnswers, answers: ListAnswers): ListAnswers {
  return {
    ...earlier,
    ...answers,
    columns: [...earlier.columns!, ...answers.columns!],
    functions: [...earlier.functions!, ...answers.functions!],
    languages: [...earlier.languages!, ...answers.languages!],
    countries: [...earlier.countries!, ...answers.countries!],
  };
}

const hasAnswers = ({ columns, functions, languages, countries, countryFromAbove }: ListAnswers): boolean =>
  columns!.length + functions!.length + languages!.length + countries!.length > 0 || countryFromAbove !== undefined;
