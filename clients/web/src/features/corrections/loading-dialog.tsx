import type { ComponentProps } from "react";
import { t } from "../../messages/messages.js";
import { Dialog } from "../../parts/forms/dialog.js";
import type { Closable } from "../../parts/forms/form-dialog.js";
import { Loading } from "../../parts/frame/loading.js";

/** Stands for a form until its words have loaded. The form is a new dialog, so that it opens with the cursor in its field. */
export function LoadingDialog({ onClose, ...loading }: Closable & ComponentProps<typeof Loading>) {
  const cancel = (
    <button type="button" className="button" onClick={onClose}>
      {t("page.cancel")}
    </button>
  );
  return (
    <Dialog title={t("page.loading")} onClose={onClose} actions={cancel}>
      <Loading {...loading} />
    </Dialog>
  );
}
