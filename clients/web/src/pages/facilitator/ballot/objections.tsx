import { InlineAction } from "../../../features/chair/inline-action.js";
import { useTimes } from "../../../parts/app-context.js";
import { nameOf } from "../../../parts/names.js";
import { t } from "../../../messages/messages.js";
import type { Ballot } from "../../../features/chair/types.js";
import { Reservations } from "../../../parts/ballot/reservations.js";
import { useObjectionAloud, useReservationAloud } from "./consensus-aloud.js";

/** The delegations that object to a consensus, or have a reservation. */
export function Objections({ ballot }: { readonly ballot: Ballot }) {
  const times = useTimes();
  const [objection, reservation] = [useObjectionAloud(ballot), useReservationAloud(ballot)];
  return (
    <div className="objections figures">
      <p className="objections-count">{t("consensus.objections", { count: ballot.objections.length })}</p>
      <ul>
        {ballot.objections.map(({ delegation, reason, recordedAt, enteredBy }) => (
          <li key={delegation.id} className="notice is-warning">
            <strong>
              <bdi>{nameOf(delegation)}</bdi>
            </strong>{" "}
            <span className="quiet number">{times.clock(recordedAt)}</span>
            {enteredBy && <span className="small"> · {t("text.enteredBy", { name: enteredBy })}</span>}
            {reason && <p dir="auto">{reason}</p>}
          </li>
        ))}
      </ul>
      <Reservations of={ballot.reservations} />
      <p>
        <InlineAction action={objection} />
        <InlineAction action={reservation} />
      </p>
    </div>
  );
}
