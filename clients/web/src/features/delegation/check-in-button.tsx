import { useState } from "react";
import { DelegateCheckInDocument } from "../../api/generated/delegate.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { Problem } from "../../parts/problem.js";

/** Checks the user in. The delegation may be present already because a colleague is. */
export function CheckInButton(props: { readonly roundTableId: string; readonly isMain?: boolean }) {
  const checkIn = useAction(DelegateCheckInDocument);
  const [isDone, setDone] = useState(false);
  const run = async (): Promise<void> => {
    const outcome = await checkIn.run({ input: { roundTableId: props.roundTableId } });
    setDone(outcome?.kind === "done");
  };
  if (isDone && !props.isMain) return <p role="status">{t("delegate.seat.done")}</p>;
  return (
    <>
      <Problem message={checkIn.problem} />
      <button
        type="button"
        className={props.isMain ? "button is-main is-wide" : "button"}
        disabled={checkIn.isBusy}
        onClick={() => void run()}
      >
        {t(props.isMain ? "delegate.seat.checkIn" : "delegate.seat.checkInToo")}
      </button>
    </>
  );
}
