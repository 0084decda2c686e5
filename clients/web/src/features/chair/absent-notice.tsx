import { FacilitatorCallAttendanceDocument } from "../../api/generated/facilitator-actions.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { nameOf } from "../../parts/names.js";
import { Problem } from "../../parts/problem.js";
import { useRoundTable } from "./round-table-context.js";
import type { Seat } from "./types.js";

interface AbsentNoticeProps {
  readonly delegation: Seat["delegation"] | null | undefined;
  readonly words?: "aloud.absent" | "aloud.absent.floor" | "aloud.absent.refused";
}

/** Tells staff that the delegation for which they enter something is not present, and lets the chair mark it. */
export function AbsentNotice({ delegation, words = "aloud.absent" }: AbsentNoticeProps) {
  const { seats, roundTable, mayPreside } = useRoundTable();
  const call = useAction(FacilitatorCallAttendanceDocument);
  if (!delegation || seats.get(delegation.id)?.isPresent) return null;
  const input = { roundTableId: roundTable.id, entries: [{ delegationId: delegation.id, isPresent: true }] };
  return (
    <>
      <p className="notice is-warning">
        {t(words, { name: nameOf(delegation) })}{" "}
        {mayPreside && (
          <button
            type="button"
            className="button is-small"
            disabled={call.isBusy}
            onClick={() => void call.run({ input })}
          >
            {t("aloud.markPresent")}
          </button>
        )}
      </p>
      <Problem message={call.problem} />
    </>
  );
}
