import { type ChangeEvent, useId, useState } from "react";
import { t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";
import { CheckedList } from "./checked-list.js";
import { EncodingChoice } from "./encoding-choice.js";
import { ListQuestions } from "./list-questions.js";
import { forgetFile } from "./forget-file.js";
import { encodingOf, isWorkbook, likelyEncoding } from "./text-encoding.js";
import type { Conference, ListAnswers } from "./types.js";
import { type Reading, useDelegateList } from "./use-delegate-list.js";
import { WideOnly } from "./wide-only.js";

const NO_ANSWERS: ListAnswers = { columns: [], functions: [], countries: [] };

/**
 * Enrols delegates from a CSV file. The server first reads it and asks what it cannot know, then checks every line without
 * changing anything. Lines with problems are left out when the list is enrolled.
 */
export default function Enrolment({ conference }: { readonly conference: Conference }) {
  const { read, enrol } = useDelegateList(conference.id);
  const label = useId();
  const [bytes, setBytes] = useState<Uint8Array | null>(null);
  const [reading, setReading] = useState<Reading | null>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const check = async (file: string, answers: ListAnswers): Promise<void> => {
    setBusy(true);
    const result = await read(file, answers);
    setBusy(false);
    setProblem(typeof result === "string" ? result : null);
    if (typeof result !== "string") setReading(result);
  };
  const choose = async ({ target }: ChangeEvent<HTMLInputElement>): Promise<void> => {
    const chosen = target.files?.[0];
    if (!chosen) return;
    const content = new Uint8Array(await chosen.arrayBuffer());
    setReading(null);
    setBytes(content);
    if (isWorkbook(content)) setProblem(t("list.workbook"));
    else await check(new TextDecoder(encodingOf(content) ?? likelyEncoding(content)).decode(content), NO_ANSWERS);
  };
  return (
    <>
      <h1>{t("list.title")}</h1>
      <p>{t("list.words")}</p>
      <WideOnly>
        <label htmlFor={label}>{t("list.choose")}</label>
        <input
          id={label}
          type="file"
          accept=".csv,.txt,text/csv,text/plain"
          onClick={forgetFile}
          onChange={(event) => void choose(event)}
        />
        {bytes && reading && <EncodingChoice bytes={bytes} onChoose={(text) => void check(text, NO_ANSWERS)} />}
        <Problem message={problem} />
        {reading && !reading.lines && (
          <ListQuestions
            list={reading.list}
            questions={reading.questions}
            isBusy={isBusy}
            onAnswer={(answers) => void check(reading.file, withAnswers(reading.answers, answers))}
          />
        )}
        {reading?.lines && (
          <CheckedList
            key={reading.file}
            checked={reading.lines}
            withoutName={reading.list.linesWithoutName}
            enrol={enrol}
          />
        )}
        {reading && hasAnswers(reading.answers) && (
          <button type="button" className="button" onClick={() => void check(reading.file, NO_ANSWERS)}>
            {t("list.again")}
          </button>
        )}
      </WideOnly>
    </>
  );
}

function withAnswers(earlier: ListAnswers, answers: ListAnswers): ListAnswers {
  return {
    ...earlier,
    ...answers,
    columns: [...earlier.columns!, ...answers.columns!],
    functions: [...earlier.functions!, ...answers.functions!],
    countries: [...earlier.countries!, ...answers.countries!],
  };
}

const hasAnswers = ({ columns, functions, countries, countryFromAbove }: ListAnswers): boolean =>
  columns!.length + functions!.length + countries!.length > 0 || countryFromAbove !== undefined;
