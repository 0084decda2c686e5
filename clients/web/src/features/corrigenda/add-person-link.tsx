import { Link } from "wouter";
import { t } from "../../messages/messages.js";

/** Leads to the form that adds somebody who can confirm a corrigendum. */
export function AddPersonLink({
  conferenceId,
  onFollow,
}: {
  readonly conferenceId: string;
  readonly onFollow?: () => void;
}) {
  return (
    <Link
      className="button is-small is-plain"
      href={`/conference/${conferenceId}/set-up/add-staff`}
      onClick={() => onFollow?.()}
    >
      {t("corrigenda.addPerson")}
    </Link>
  );
}
