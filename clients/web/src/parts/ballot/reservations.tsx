import type { BallotFieldsFragment, ReservationFieldsFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { nameOf } from "../names.js";

/** The reservations to a consensus, for the place below its decision. */
export function Reservations({ of }: { readonly of: readonly ReservationFieldsFragment[] }) {
  return of.map(({ delegation, statement, enteredBy }) => (
    <div key={delegation.id} className="notice reservation">
      <p>
        <strong>{t("reservation.of", { name: nameOf(delegation) })}</strong>
        {enteredBy && <span className="small"> · {t("text.enteredBy", { name: enteredBy })}</span>}
      </p>
      <p dir="auto">{statement}</p>
    </div>
  ));
}

export const takesReservations = ({
  mode,
  state,
  decision,
}: Pick<BallotFieldsFragment, "mode" | "state" | "decision">): boolean =>
  mode === "CONSENSUS" && state !== "ANNULLED" && decision?.outcome === "ADOPTED";
