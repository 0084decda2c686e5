import { Problem } from "../problem.js";
import { type FormEvent, useId } from "react";
import { t } from "../../messages/messages.js";
import { LimitedTextarea } from "./limited-field.js";
import { Dialog } from "./dialog.js";
import { useDraft } from "./use-draft.js";

interface ReasonDialogProps {
  /** The name of the draft: see `useDraft`. */
  readonly draft: string;
  readonly title: string;
  readonly explanation: string;
  readonly action: string;
  readonly problem: string | null;
  readonly isOptional?: boolean;
  readonly onClose: () => void;
  /** Returns whether the reason was recorded. The dialog then closes. */
  readonly onConfirm: (reason: string) => Promise<boolean>;
}

/** A dialog for an action that is recorded with a reason. */
export function ReasonDialog({
  draft,
  title,
  explanation,
  action,
  problem,
  isOptional = false,
  onClose,
  onConfirm,
}: ReasonDialogProps) {
  const { text: reason, write, remove } = useDraft(draft);
  const form = useId();
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if ((!isOptional && reason.trim() === "") || !(await onConfirm(reason.trim()))) return;
    remove();
    onClose();
  };
  return (
    <Dialog
      title={title}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.back")}
          </button>
          <button type="submit" form={form} className="button is-main" disabled={!isOptional && reason.trim() === ""}>
            {action}
          </button>
        </>
      }
    >
      <form id={form} className="form" onSubmit={(event) => void submit(event)}>
        <p>{explanation}</p>
        <label>
          {t("form.reason")}
          <LimitedTextarea
            name={draft}
            rows={3}
            dir="auto"
            limit={1000}
            value={reason}
            onChange={({ target }) => write(target.value)}
          />
        </label>
        <Problem message={problem} />
      </form>
    </Dialog>
  );
}
