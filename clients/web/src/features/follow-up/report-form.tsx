import type { FormEvent } from "react";
import { DelegateReportProgressDocument } from "../../api/generated/follow-up.js";
import type { ReportAudience, ReportedStatus } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { enumLabel, useAction } from "../../parts/forms/action.js";
import { LimitedTextarea } from "../../parts/forms/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { useDraft } from "../../parts/forms/use-draft.js";
import type { Action } from "./types.js";

const STATUSES: readonly ReportedStatus[] = ["IN_PROGRESS", "DONE", "DROPPED"];
const AUDIENCES: readonly ReportAudience[] = ["SECRETARIAT", "REGION", "ALL"];

interface ReportFormProps {
  /** The name of the draft. */
  readonly name: string;
  readonly action: Action;
  readonly hasRegions: boolean;
  readonly onClose: () => void;
  readonly reload: () => void;
}

/** A progress report: the status, who may read it, and words if there are any. The readers are those of the last report. */
export function ReportForm({ name, action, hasRegions, onClose, reload }: ReportFormProps) {
  const last = action.reports[0];
  const present = [last?.status ?? "IN_PROGRESS", last?.audience ?? "SECRETARIAT", ""];
  const draft = useDraft(name, JSON.stringify(present));
  const [status, audience, text] = JSON.parse(draft.text) as [ReportedStatus, ReportAudience, string];
  const write = (...values: [ReportedStatus, ReportAudience, string]): void => draft.write(JSON.stringify(values));
  const audiences = hasRegions || audience === "REGION" ? AUDIENCES : AUDIENCES.filter((other) => other !== "REGION");
  const report = useAction(DelegateReportProgressDocument);
  const send = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const idempotencyKey = draft.key || report.key();
    const outcome = await report.run({
      input: { actionId: action.id, status, audience, text: text || null, idempotencyKey },
    });
    if (outcome?.kind === "done") {
      draft.remove();
      onClose();
    }
    reload();
  };
  return (
    <form className="follow-up-form" onSubmit={(event) => void send(event)}>
      <fieldset>
        <legend>{t("followUp.status")}</legend>
        <div className="row-of-buttons">
          {STATUSES.map((one) => (
            <button
              key={one}
              type="button"
              className="button"
              aria-pressed={one === status}
              onClick={() => write(one, audience, text)}
            >
              {enumLabel("actionStatus", one)}
            </button>
          ))}
        </div>
      </fieldset>
      <fieldset>
        <legend>{t("followUp.readers")}</legend>
        {audiences.map((one) => (
          <label key={one} className="follow-up-choice">
            <input
              type="radio"
              name={`${name} readers`}
              checked={one === audience}
              onChange={() => write(status, one, text)}
            />
            <span>{enumLabel("reportReaders", one)}</span>
          </label>
        ))}
      </fieldset>
      <label>
        <span>{t("followUp.reportText")}</span>
        <LimitedTextarea
          name={name}
          dir="auto"
          rows={3}
          limit={5_000}
          value={text}
          onChange={({ target }) => write(status, audience, target.value)}
        />
      </label>
      <p className="small quiet">{t("followUp.sendWords")}</p>
      <Problem message={report.problem} />
      <p className="row-of-buttons">
        <button type="submit" className="button is-main" disabled={report.isBusy}>
          {t("followUp.send")}
        </button>
        <button type="button" className="button" onClick={onClose}>
          {t("page.back")}
        </button>
      </p>
    </form>
  );
}
