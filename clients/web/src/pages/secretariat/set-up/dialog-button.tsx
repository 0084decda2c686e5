import type { MouseEvent, ReactNode } from "react";
import { t } from "../../../messages/messages.js";
import { Dialog, useDialogs } from "../../../parts/forms/dialog.js";

interface DialogButtonProps {
  readonly className?: string;
  readonly dialog: (close: () => void) => ReactNode;
  readonly children: ReactNode;
}

/** A button that opens a dialog, in place of the one that is open. */
export function DialogButton({ className = "button", dialog, children }: DialogButtonProps) {
  const openDialog = useDialogs();
  const open = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    // A menu closes, so the focus could not return to this button.
    currentTarget.closest(".menu")?.querySelector("summary")?.focus();
    openDialog(dialog);
  };
  return (
    <button type="button" className={className} onClick={open}>
      {children}
    </button>
  );
}

interface ViewDialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** A dialog that shows something, with the steps that it offers among its content. */
export function ViewDialog({ title, onClose, children }: ViewDialogProps) {
  const close = (
    <button type="button" className="button" onClick={onClose}>
      {t("page.close")}
    </button>
  );
  return (
    <Dialog title={title} onClose={onClose} actions={close}>
      {children}
    </Dialog>
  );
}
