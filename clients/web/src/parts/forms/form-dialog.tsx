import { type FormEvent, type ReactNode, useId } from "react";
import { t } from "../../messages/messages.js";
import { Dialog } from "./dialog.js";
import { Problem } from "../problem.js";

export interface Closable {
  readonly onClose: () => void;
}

interface FormDialogProps extends Closable {
  readonly title: string;
  /** The label of the button that sends the form. */
  readonly label: string;
  readonly action: { readonly isBusy: boolean; readonly problem: string | null };
  /** Sends the form. The dialog closes if the outcome is `done`. */
  readonly onSend: () => Promise<{ readonly kind: string } | null>;
  readonly children: ReactNode;
}

/** A dialog that sends a mutation, and stays open with the message if it is refused. */
export function FormDialog({ title, label, action, onSend, onClose, children }: FormDialogProps) {
  const id = useId();
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    void onSend().then((outcome) => outcome?.kind === "done" && onClose());
  };
  return (
    <Dialog
      title={title}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="submit" form={id} className="button is-main" aria-disabled={action.isBusy}>
            {label}
          </button>
        </>
      }
    >
      <form id={id} className="form" onSubmit={submit}>
        {children}
        <Problem message={action.problem} />
      </form>
    </Dialog>
  );
}
