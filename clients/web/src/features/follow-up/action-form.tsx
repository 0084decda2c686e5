import { type FormEvent, useEffect } from "react";
import { DelegateChangeActionDocument, DelegatePlanActionDocument } from "../../api/generated/follow-up.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { LimitedInput, LimitedTextarea } from "../../parts/forms/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { type DraftField, useDraft } from "../../parts/forms/use-draft.js";
import { Difference, showRevision } from "../../parts/text/revised-meanwhile.js";
import { ActionDetails } from "./action-text.js";
import type { Action } from "./types.js";

interface Values {
  readonly text: string;
  readonly agency: string;
  /** Such as 2019-04-09; empty if there is none. */
  readonly dueOn: string;
}

const toDraft = (action: Action | null): string =>
  JSON.stringify([action?.text ?? "", action?.agency ?? "", action?.dueOn ?? ""]);

function readDraft(draft: string): Values {
  const [text, agency, dueOn] = JSON.parse(draft) as [string, string, string];
  return { text, agency, dueOn };
}

interface ActionFormProps {
  /** The name of the draft. */
  readonly name: string;
  readonly conclusionId: string;
  /** Null for a new action. */
  readonly action: Action | null;
  readonly onClose: () => void;
  readonly reload: () => void;
}

/** What the country does, who does it, and until when. It is a draft until the server has saved it. */
export function ActionForm({ name, conclusionId, action, onClose, reload }: ActionFormProps) {
  const field = useDraft(name, toDraft(action));
  const values = readDraft(field.text);
  const plan = useAction(DelegatePlanActionDocument);
  const change = useAction(DelegateChangeActionDocument);
  const write = (next: Partial<Values>): void => {
    const { text, agency, dueOn } = { ...values, ...next };
    field.write(JSON.stringify([text, agency, dueOn]));
  };
  // A change can succeed although its response is lost. The draft has ended once the server has the same values.
  useEffect(() => {
    if (field.text === field.present && field.key !== "") field.remove();
  });
  const isRevised = field.key !== "" && field.before !== field.present;
  const send = async (): Promise<void> => {
    const input = { ...values, agency: values.agency || null, dueOn: values.dueOn || null };
    const outcome = action
      ? await change.run({ input: { ...input, actionId: action.id, expectedVersion: action.version } })
      : await plan.run({ input: { ...input, conclusionId, idempotencyKey: field.key || null } });
    if (outcome?.kind === "done") {
      field.remove();
      onClose();
    }
    reload();
  };
  const submit = (event: FormEvent<HTMLFormElement>): void => {
    event.preventDefault();
    if (!showRevision(event.currentTarget)) void send();
  };
  return (
    <form className="follow-up-form" onSubmit={submit}>
      {isRevised && <ChangedByColleague field={field} />}
      <label>
        <span>{t("followUp.text")}</span>
        <LimitedTextarea
          name={name}
          dir="auto"
          rows={3}
          limit={2_000}
          required
          value={values.text}
          onChange={({ target }) => write({ text: target.value })}
        />
      </label>
      <div className="follow-up-fields">
        <label>
          <span>{t("followUp.agency")}</span>
          <LimitedInput
            dir="auto"
            limit={300}
            value={values.agency}
            onChange={({ target }) => write({ agency: target.value })}
          />
        </label>
        <label>
          <span>{t("followUp.dueOn")}</span>
          <input type="date" value={values.dueOn} onChange={({ target }) => write({ dueOn: target.value })} />
        </label>
      </div>
      {!action && <p className="small quiet">{t("followUp.planPrivate")}</p>}
      {!isRevised && <Problem message={plan.problem ?? change.problem} />}
      <p className="row-of-buttons">
        <button type="submit" className="button is-main" disabled={plan.isBusy || change.isBusy}>
          {t(action ? "followUp.saveChange" : "followUp.savePlan")}
        </button>
        <button type="button" className="button" onClick={onClose}>
          {t("page.back")}
        </button>
      </p>
    </form>
  );
}

/** Shows the words of a colleague who was faster, above the own ones. The user decides which of them stay. */
function ChangedByColleague({ field }: { readonly field: DraftField }) {
  const present = readDraft(field.present);
  return (
    <div className="notice is-warning follow-up-form" role="alert" tabIndex={-1} data-revised>
      <p>{t("followUp.revised")}</p>
      <p className="follow-up-text" dir="auto">
        <Difference before={readDraft(field.before).text} after={present.text} />
      </p>
      <ActionDetails agency={present.agency || null} dueOn={present.dueOn || null} />
      <p className="row-of-buttons">
        <button type="button" className="button is-small" onClick={field.update}>
          {t("followUp.keepMine")}
        </button>
        <button type="button" className="button is-small" onClick={field.remove}>
          {t("followUp.takeTheirs")}
        </button>
      </p>
    </div>
  );
}
