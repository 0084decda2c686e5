import { createContext, use } from "react";
import { DelegateCallChairDocument } from "../../../api/generated/delegate.js";
import type { CallReason } from "../../../api/generated/types.js";
import { isLead, isOver, regionalItem, type Viewer } from "../../../features/delegation/viewer.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { announceNow } from "../../../parts/announcer.js";
import { Problem } from "../../../parts/problem.js";

interface ChairCall {
  readonly reasons: readonly CallReason[];
  /** A seat has one call. */
  readonly current: CallReason | null;
  readonly problem: string | null;
  /** Null takes the call back. */
  readonly send: (reason: CallReason | null) => void;
}

export const ChairCallContext = createContext<ChairCall | null>(null);

/** Returns the call of the user's delegation; null unless its region meets. */
export function useChairCall(viewer: Viewer | null | undefined): ChairCall | null {
  const action = useAction(DelegateCallChairDocument);
  if (!viewer || !regionalItem(viewer.roundTable) || isOver(viewer.roundTable)) return null;
  const { id: roundTableId, chairCalls } = viewer.roundTable;
  const send = async (reason: CallReason | null): Promise<void> => {
    const outcome = await action.run({ input: { roundTableId, reason } });
    if (outcome?.kind === "done" && reason) announceNow(t(`inRegion.called.${reason}`));
  };
  return {
    reasons: isLead(viewer) ? ["HELP"] : ["OFFER_TO_LEAD", "HELP"],
    current: chairCalls.find(({ delegation }) => delegation.id === viewer.delegation.id)?.reason ?? null,
    problem: action.problem,
    send: (reason) => void send(reason),
  };
}

/** "Offer to lead" and "Call the chair". Pressing again takes it back. */
export function CallButtons() {
  const call = use(ChairCallContext);
  return call?.reasons.map((reason) => (
    <button
      key={reason}
      type="button"
      className="button chair-call"
      aria-pressed={call.current === reason}
      // The second half of a double click would take the call back.
      onClick={({ detail }) => detail !== 2 && call.send(call.current === reason ? null : reason)}
    >
      {t(`inRegion.call.${reason}`)}
    </button>
  ));
}

/** Shows the call on every tab, because the menu closes after a choice. */
export function CallState() {
  const call = use(ChairCallContext);
  if (!call?.current && !call?.problem) return null;
  return (
    <div className="notice own-request">
      <div>
        {call.current && <p>{t(`inRegion.called.${call.current}`)}</p>}
        <Problem message={call.problem} />
      </div>
      {call.current && (
        <button type="button" className="button is-small" onClick={() => call.send(null)}>
          {t("delegate.floor.takeBack")}
        </button>
      )}
    </div>
  );
}
