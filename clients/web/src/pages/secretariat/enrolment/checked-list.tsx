import { useRef, useState } from "react";
import type { Locale } from "../../../api/generated/types.js";
import { list, number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { Problem } from "../../../parts/problem.js";
import { EnrolmentTable, problemIn } from "./enrolment-table.js";
import { Undo } from "./enrolment-undo.js";
import { partsOf } from "./list-parts.js";
import { ListProgress } from "./list-progress.js";
import { ToOverview } from "../../../parts/frame/to-overview.js";
import type { Line } from "../parts/types.js";
import type { Enrol } from "./use-delegate-list.js";
import { writeCsv } from "./write-csv.js";

interface CheckedListProps {
  readonly conferenceId: string;
  /** The lines with what each would change. */
  readonly checked: readonly Line[];
  /** The numbers of the lines without a name. */
  readonly withoutName: readonly string[];
  /** The language of people for whom none is chosen. */
  readonly language: Locale;
  readonly enrol: Enrol;
  /** Called when the enrolment starts and ends. */
  readonly onBusy: (isBusy: boolean) => void;
}

/** Shows the effect of each line, and enrols the lines without problems, part by part. After a failure it goes on with the rest. */
export function CheckedList(props: CheckedListProps) {
  const { conferenceId, checked: first, withoutName, language, enrol, onBusy } = props;
  const [enrolled, setEnrolled] = useState<ReadonlyMap<Line, Line>>(new Map());
  const [problem, setProblem] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const { checked, isChecking, toggleName } = useConfirmedNames(first, enrol, setProblem);
  const open = checked.filter((line) => isChange(line) && !enrolled.has(line));
  const isDone = enrolled.size > 0 && open.length === 0;
  const enrolOpen = async (): Promise<void> => {
    setBusy(true);
    onBusy(true);
    setProblem(null);
    const done = new Map(enrolled);
    for (const part of partsOf(open)) {
      const result = await enrol(part, false);
      if (typeof result === "string") {
        setProblem(done.size > 0 ? `${result} ${t("list.interrupted", { done: number(done.size) })}` : result);
        break;
      }
      part.forEach((line, index) => done.set(line, result[index]!));
      setEnrolled(new Map(done));
    }
    setBusy(false);
    onBusy(false);
  };
  const lines = checked.map((line) => enrolled.get(line) ?? line);
  return (
    <>
      {withoutName.length > 0 && <p>{t("list.withoutName", { lines: list(withoutName) })}</p>}
      <EnrolmentTable
        lines={lines}
        isDone={isDone}
        isBegun={enrolled.size > 0}
        onToggleName={isBusy || enrolled.size > 0 ? null : (line) => void toggleName(line)}
      />
      <Problem message={problem} />
      {isBusy && <ListProgress done={enrolled.size} all={enrolled.size + open.length} />}
      <div className="list-actions">
        {open.length > 0 && (
          <button
            type="button"
            className="button is-main"
            disabled={isBusy || isChecking}
            onClick={() => void enrolOpen()}
          >
            {t("list.apply", { count: open.length })}
          </button>
        )}
        {open.length === 0 && !isBusy && <ToOverview conferenceId={conferenceId} />}
        <Rejected lines={lines} />
        {!isBusy && enrolled.size > 0 && (
          <Undo lines={[...enrolled.values()].filter(isChange)} language={language} enrol={enrol} />
        )}
      </div>
    </>
  );
}

/** Checks the whole list again when a name is confirmed, because lines depend on each other. The last response counts. */
function useConfirmedNames(first: readonly Line[], enrol: Enrol, onProblem: (problem: string | null) => void) {
  const [checked, setChecked] = useState(first);
  const [asked, setAsked] = useState<readonly Line[] | null>(null);
  const requests = useRef(0);
  const toggleName = async (line: Line): Promise<void> => {
    const request = (requests.current += 1);
    const lines = (asked ?? checked).map((one) =>
      one === line ? { ...one, isNameConfirmed: !one.isNameConfirmed } : one,
    );
    setAsked(lines);
    onProblem(null);
    const result = await enrol(lines, true);
    if (request !== requests.current) return;
    setAsked(null);
    if (typeof result === "string") onProblem(result);
    else setChecked(result);
  };
  return { checked: asked ?? checked, isChecking: asked !== null, toggleName };
}

const isChange = ({ result }: Line): boolean => result?.action !== "PROBLEM" && result?.action !== "UNCHANGED";

/** A download of the rejected lines, to be corrected and imported again. */
function Rejected({ lines }: { readonly lines: readonly Line[] }) {
  const rejected = lines.filter(({ result }) => result?.action === "PROBLEM");
  if (rejected.length === 0) return null;
  const rows = rejected.map((line) =>
    [line.country, line.name, line.function, problemIn(line), line.email, line.language].map((cell) => cell ?? ""),
  );
  const content = writeCsv([["country", "name", "function", "problem", "e-mail", "language"], ...rows]);
  return (
    <a className="button" download="rejected.csv" href={`data:text/csv;charset=utf-8,${encodeURIComponent(content)}`}>
      {t("list.rejected", { count: rejected.length })}
    </a>
  );
}
