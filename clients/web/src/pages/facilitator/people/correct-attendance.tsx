import { FacilitatorCallAttendanceDocument } from "../../../api/generated/facilitator-actions.js";
import { action, type ChairAction, unless, useNeeds } from "../../../features/chair/actions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { Seat } from "../../../features/chair/types.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { t } from "../../../messages/messages.js";
import { type Outcome, useAction } from "../../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { nameOf } from "../../../parts/names.js";
import { useSend } from "../../../parts/forms/use-send.js";

type Delegation = Seat["delegation"];

/**
 * Returns the Undo of marking delegations as present. One that has taken part meanwhile is only marked as absent, and
 * the outcome is then the refusal that says why it stays in the attendance.
 */
export function useTakeBackPresence(): (delegationIds: readonly string[]) => Promise<Outcome<unknown>> {
  const roundTableId = useRoundTable().roundTable.id;
  const send = useSend();
  return async (delegationIds) => {
    const call = (keptIds: readonly string[]) => {
      const entries = delegationIds.map((id) => absence(id, !keptIds.includes(id)));
      return send(FacilitatorCallAttendanceDocument, { input: { roundTableId, entries } });
    };
    const outcome = await call([]);
    if (outcome.kind !== "refused" || outcome.reason !== "DELEGATION_TOOK_PART") return outcome;
    const { objects } = outcome.details as { objects: readonly { id: string }[] };
    const second = await call(objects.map(({ id }) => id));
    return second.kind === "done" ? outcome : second;
  };
}

/** Without a delegation, the action only says where to find it. */
export function useCorrectAttendance(delegation?: Delegation): ChairAction {
  const needs = useNeeds();
  const opening = useOpening();
  const lack = needs.chair ?? needs.notOver ?? unless(delegation, "noSeat");
  return action("correctAttendance", lack, opening(CorrectionDialog, { delegation: delegation! }));
}

function CorrectionDialog({ delegation, onClose }: Closable & { readonly delegation: Delegation }) {
  const roundTableId = useRoundTable().roundTable.id;
  const correction = useAction(FacilitatorCallAttendanceDocument);
  const report = useReportChange();
  const name = nameOf(delegation);
  const send = async (): Promise<Outcome<unknown> | null> => {
    const outcome = await correction.run({ input: { roundTableId, entries: [absence(delegation.id, true)] } });
    if (outcome?.kind !== "done") return outcome;
    const isCorrected = outcome.success.attendanceCall.entries.some(({ correctsAttendance }) => correctsAttendance);
    report(t(isCorrected ? "presence.corrected" : "presence.nothingToCorrect", { name }), null);
    return outcome;
  };
  return (
    <FormDialog
      title={t("presence.correct.question", { name })}
      label={t("presence.correct")}
      action={correction}
      onSend={send}
      onClose={onClose}
    >
      <p>{t("presence.correct.words")}</p>
    </FormDialog>
  );
}

const absence = (delegationId: string, correctsAttendance: boolean) => ({
  delegationId,
  isPresent: false,
  correctsAttendance,
});
