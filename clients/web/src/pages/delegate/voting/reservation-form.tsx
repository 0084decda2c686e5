import { type FormEvent, useId, useState } from "react";
import { DelegateReserveDocument } from "../../../api/generated/delegate.js";
import { type Ballot, type Viewer, whyPersonMayNotVote } from "../../../features/delegation/viewer.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { LimitedTextarea } from "../../../parts/forms/limited-field.js";
import { Problem } from "../../../parts/problem.js";
import { useDraft } from "../../../parts/forms/use-draft.js";

/** The name of the draft of a reservation. */
export const reservationDraft = (ballotId: string): string => `reservation ${ballotId}`;

/** Lets a delegation make its reservation to a consensus, also in place of one that staff have entered. */
export function ReservationForm({ ballot, viewer }: { readonly ballot: Ballot; readonly viewer: Viewer }) {
  const { name, text, write, remove } = useDraft(reservationDraft(ballot.id));
  const [isWriting, setWriting] = useState(text !== "");
  const field = useId();
  const reserve = useAction(DelegateReserveDocument);
  const [isSent, setSent] = useState(false);
  const hasOwn = ballot.reservations.some(
    ({ delegation, enteredBy }) => delegation.id === viewer.delegation.id && !enteredBy,
  );
  const stop = (): void => {
    remove();
    setWriting(false);
  };
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    const input = { ballotId: ballot.id, choice: "FOR" as const, isReservation: true, statement: text.trim() };
    if ((await reserve.run({ input }))?.kind !== "done") return;
    setSent(true);
    stop();
  };
  if (isSent)
    return (
      <p className="notice is-good" role="status">
        {t("reservation.sent")}
      </p>
    );
  if (!isWriting && (hasOwn || !ballot.isEligible || whyPersonMayNotVote(viewer, ballot))) return null;
  if (!isWriting)
    return (
      <button type="button" className="button is-small" onClick={() => setWriting(true)}>
        {t("reservation.make")}
      </button>
    );
  return (
    <form className="stack" onSubmit={(event) => void submit(event)}>
      <label htmlFor={field}>{t("reservation.statement")}</label>
      <LimitedTextarea
        id={field}
        name={name}
        rows={3}
        limit={2000}
        dir="auto"
        required
        value={text}
        onChange={({ target }) => write(target.value)}
      />
      <p>
        {t("reservation.words")} {t("reservation.final")}
      </p>
      <Problem message={reserve.problem} />
      <button type="submit" className="button is-wide is-main" disabled={reserve.isBusy}>
        {t("reservation.send")}
      </button>
      <button type="button" className="button is-wide" onClick={stop}>
        {t("page.cancel")}
      </button>
    </form>
  );
}
