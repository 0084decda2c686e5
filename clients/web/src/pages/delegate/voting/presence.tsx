import { useState } from "react";
import { DelegateCheckOutDocument } from "../../../api/generated/delegate.js";
import { CheckInButton } from "../../../features/delegation/check-in-button.js";
import { useAction } from "../../../parts/forms/action.js";
import { t } from "../../../messages/messages.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { type Viewer, whyDelegationMayNotVote, whyPersonMayNotVote } from "../../../features/delegation/viewer.js";

/** Asks a delegation that is absent to check in. */
export function CheckIn({ viewer }: { readonly viewer: Viewer }) {
  const { roundTable, delegation } = viewer;
  const why = whyPersonMayNotVote(viewer) ?? whyDelegationMayNotVote(viewer);
  return (
    <section className="asked" aria-labelledby="check-in">
      <p className="small">{t("delegate.now.asked")}</p>
      <h2 id="check-in" tabIndex={-1}>
        {t("delegate.seat.absent")}
      </h2>
      <p className="quiet">{t("delegate.seat.absentWords", { name: nameOf(delegation) })}</p>
      {why && <p className="notice">{t(why)}</p>}
      <CheckInButton roundTableId={roundTable.id} isMain />
    </section>
  );
}

/** For a delegation that is present: another delegate checks in too, or the user leaves. */
export function ChangePresence({ roundTableId }: { readonly roundTableId: string }) {
  const checkOut = useAction(DelegateCheckOutDocument);
  const [departures, setDepartures] = useState(0);
  const leave = async (): Promise<void> => {
    if ((await checkOut.run({ input: { roundTableId } }))?.kind === "done") setDepartures((count) => count + 1);
  };
  return (
    <div className="pair">
      <CheckInButton roundTableId={roundTableId} key={departures} />
      <Problem message={checkOut.problem} />
      <button type="button" className="button" disabled={checkOut.isBusy} onClick={() => void leave()}>
        {t("delegate.seat.checkOut")}
      </button>
    </div>
  );
}
