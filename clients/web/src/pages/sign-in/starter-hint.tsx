import type { ReactNode } from "react";
import { t } from "../../messages/messages.js";

const NEW_LINK_COMMAND = "npm run meeting -- --new-link";

/** Somebody who starts a round table has no badge, and no secretariat to ask. */
export function StarterHint(): ReactNode {
  return (
    <p className="notice">
      {t("signIn.starter")}
      <br />
      <code dir="ltr">{NEW_LINK_COMMAND}</code>
    </p>
  );
}
