import { Link } from "wouter";
import { t } from "../../messages/messages.js";

/** The filled button of a page whose work is done. The overview has the next step. */
export function ToOverview({ conferenceId }: { readonly conferenceId: string }) {
  return (
    <Link className="button is-main" href={`/conference/${conferenceId}`}>
      {t("checklist.back")}
    </Link>
  );
}
