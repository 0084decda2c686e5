import { day } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { useTimes } from "../../parts/app-context.js";
import type { Action } from "./types.js";

/** An action to read, with its newest report. Earlier reports are shown on request. */
export function ActionText({ action }: { readonly action: Action }) {
  const [newest, ...earlier] = action.reports;
  return (
    <>
      <p className="follow-up-text" dir="auto">
        {action.text}
      </p>
      <ActionDetails {...action} />
      <p>
        <span className="state-mark" data-state={action.status}>
          {enumLabel("actionStatus", action.status)}
        </span>
      </p>
      {newest && <Report report={newest} />}
      {earlier.length > 0 && (
        <details>
          <summary>{t("followUp.earlier", { count: earlier.length })}</summary>
          {earlier.map((report) => (
            <Report key={report.reportedAt} report={report} hasStatus />
          ))}
        </details>
      )}
    </>
  );
}

/** The agency and the day; nothing if neither is set. */
export function ActionDetails({ agency, dueOn }: Pick<Action, "agency" | "dueOn">) {
  if (!agency && !dueOn) return null;
  return (
    <p className="quiet">
      {agency && <bdi>{agency}</bdi>}
      {agency && dueOn && " · "}
      {dueOn && t("followUp.until", { day: day(dueOn) })}
    </p>
  );
}

interface ReportProps {
  readonly report: Action["reports"][number];
  /** Whether to say the status, because it is not that of the action now. */
  readonly hasStatus?: boolean;
}

function Report({ report: { status, text, audience, reportedAt }, hasStatus = false }: ReportProps) {
  const times = useTimes();
  return (
    <div className="follow-up-report">
      {text && (
        <p className="follow-up-text" dir="auto">
          {text}
        </p>
      )}
      <p className="small quiet">
        {hasStatus && `${enumLabel("actionStatus", status)} · `}
        {times.moment(reportedAt)} · {enumLabel("reportReaders", audience)}
      </p>
    </div>
  );
}
