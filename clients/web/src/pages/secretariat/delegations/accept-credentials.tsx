import { t } from "../../../messages/messages.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import type { Conference } from "../parts/types.js";
import { AcceptCredentialsDialog } from "./accept-credentials-dialog.js";

interface AcceptCredentialsProps {
  readonly conference: Conference;
  readonly className: string;
}

/** The button that opens the dialog for all pending credentials. */
export function AcceptCredentials({ conference, className }: AcceptCredentialsProps) {
  const openDialog = useDialogs();
  return (
    <button
      type="button"
      className={className}
      onClick={() => openDialog((close) => <AcceptCredentialsDialog conference={conference} onClose={close} />)}
    >
      {t("task.accept")} …
    </button>
  );
}
