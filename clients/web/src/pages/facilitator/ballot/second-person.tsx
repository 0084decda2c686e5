import { Link } from "wouter";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { t } from "../../../messages/messages.js";

/** Offers a chair who belongs to the secretariat, and so may be alone, to add the second person that a step needs. */
export function AddSecondPerson() {
  const { id, myParticipation } = useRoundTable().roundTable.conference;
  if (!myParticipation?.isSecretariat) return null;
  return (
    <Link className="button is-small is-plain" href={`/conference/${id}/set-up/add-staff`}>
      {t("steps.addSecondPerson")}
    </Link>
  );
}
