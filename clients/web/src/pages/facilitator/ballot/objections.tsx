import { useTimes } from "../../../parts/app-context.js";
import { nameOf } from "../../../parts/names.js";
import { t } from "../../../messages/messages.js";
import type { Ballot } from "../../../features/chair/types.js";

/** The delegations that object to a consensus. */
export function Objections({ ballot }: { readonly ballot: Ballot }) {
  const times = useTimes();
  return (
    <div className="objections figures">
      <p className="objections-count">{t("consensus.objections", { count: ballot.objections.length })}</p>
      <ul>
        {ballot.objections.map(({ delegation, reason, recordedAt }) => (
          <li key={delegation.id} className="notice is-warning">
            <strong>
              <bdi>{nameOf(delegation)}</bdi>
            </strong>{" "}
            <span className="quiet number">{times.clock(recordedAt)}</span>
            {reason && <p dir="auto">{reason}</p>}
          </li>
        ))}
      </ul>
    </div>
  );
}
