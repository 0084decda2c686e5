import type { RoundTable } from "../../features/delegation/viewer.js";
import { Ending } from "../../features/ending/ending.js";
import { useReportDownload } from "../../features/ending/use-report-download.js";
import { Problem } from "../../parts/problem.js";
import { UnsentOfBreakouts } from "./breakout.js";

/** The tab "Now" after the close: what was agreed, and the report. */
export function Ended({
  roundTable,
  read,
}: {
  readonly roundTable: RoundTable;
  readonly read: (textId: string) => void;
}) {
  const report = useReportDownload(roundTable.id);
  return (
    <div className="ended">
      <Ending roundTableId={roundTable.id} onOpenText={read} />
      <UnsentOfBreakouts roundTable={roundTable} />
      <div className="ended-foot">
        <details>
          <summary>{report.summary}</summary>
          {report.settings}
        </details>
        <Problem message={report.problem} />
        <button type="button" className="button is-main is-wide" aria-disabled={report.isBusy} onClick={report.run}>
          {report.label}
        </button>
        {report.internalRecord}
      </div>
    </div>
  );
}
