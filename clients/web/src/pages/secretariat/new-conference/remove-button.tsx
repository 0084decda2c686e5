import { t } from "../../../messages/messages.js";
import { Dialog, useDialogs } from "../../../parts/forms/dialog.js";

interface RemoveButtonProps {
  readonly label: string;
  /** What is removed, for screen readers. */
  readonly name: string;
  /** What else is lost. If there is something, the button asks first. */
  readonly losses: readonly string[];
  readonly onRemove: () => void;
}

/** Removes a part of the form. */
export function RemoveButton({ label, name, losses, onRemove }: RemoveButtonProps) {
  const openDialog = useDialogs();
  const ask = (): void =>
    openDialog((close) => (
      <Dialog
        title={t("form.removeQuestion", { name })}
        onClose={close}
        actions={
          <>
            <button type="button" className="button" onClick={close}>
              {t("page.back")}
            </button>
            <button
              type="button"
              className="button is-main"
              onClick={() => {
                close();
                onRemove();
              }}
            >
              {t("form.remove")}
            </button>
          </>
        }
      >
        {losses.map((loss) => (
          <p key={loss}>{loss}</p>
        ))}
      </Dialog>
    ));
  return (
    <button type="button" className="button is-small" onClick={losses.length > 0 ? ask : onRemove}>
      {label}
      <span className="unseen"> {name}</span>
    </button>
  );
}
