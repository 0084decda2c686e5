import { t } from "../../messages/messages.js";
import { ActionForm } from "./action-form.js";
import { ActionText } from "./action-text.js";
import { ReportForm } from "./report-form.js";
import type { Action, Forms } from "./types.js";

interface OwnActionProps {
  readonly action: Action;
  /** Null unless the user may report progress. */
  readonly forms: Forms | null;
  readonly reload: () => void;
}

/** An action of the own country, with what the user can do about it. */
export function OwnAction({ action, forms, reload }: OwnActionProps) {
  const [change, report] = [`action ${action.id}`, `report ${action.id}`];
  const close = (): void => forms?.setOpen("");
  return (
    <section className="follow-up-action">
      {forms?.open === change ? (
        <ActionForm name={change} conclusionId="" action={action} onClose={close} reload={reload} />
      ) : (
        <ActionText action={action} />
      )}
      {forms?.open === report && (
        <ReportForm name={report} action={action} hasRegions={forms.hasRegions} onClose={close} reload={reload} />
      )}
      {forms && ![change, report].includes(forms.open) && (
        <p className="row-of-buttons">
          <button type="button" className="button" onClick={() => forms.setOpen(report)}>
            {t("followUp.report")}
            <span className="unseen"> {action.text}</span>
          </button>
          <button type="button" className="button" onClick={() => forms.setOpen(change)}>
            {t("followUp.change")}
            <span className="unseen"> {action.text}</span>
          </button>
        </p>
      )}
    </section>
  );
}
