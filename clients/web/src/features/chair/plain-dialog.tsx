import type { ComponentProps } from "react";
import { t } from "../../messages/messages.js";
import { Dialog } from "../../parts/forms/dialog.js";

/** A dialog that sends nothing itself. */
export function PlainDialog(props: Omit<ComponentProps<typeof Dialog>, "actions">) {
  const close = (
    <button type="button" className="button" onClick={props.onClose}>
      {t("page.close")}
    </button>
  );
  return <Dialog {...props} actions={close} />;
}
