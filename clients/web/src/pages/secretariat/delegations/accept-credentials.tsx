import { lazy } from "react";
import { t, withMessages } from "../../../messages/messages.js";
import { useDialogs } from "../../../parts/dialog.js";
import type { Conference } from "../parts/types.js";

const AcceptCredentialsDialog = lazy(() => withMessages("conference", import("./accept-credentials-dialog.js")));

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
