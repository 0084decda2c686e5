import { AloudObjectDocument, AloudReserveDocument } from "../../../api/generated/said-aloud.js";
import { action, type ChairAction, unless, useNeeds } from "../../../features/chair/actions.js";
import { EntryDialog } from "../../../features/chair/entry-dialog.js";
import type { Ballot } from "../../../features/chair/types.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { t } from "../../../messages/messages.js";
import type { Outcome } from "../../../parts/forms/action.js";
import { takesReservations } from "../../../parts/ballot/reservations.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { LimitedTextarea } from "../../../parts/forms/limited-field.js";
import { useDraft } from "../../../parts/forms/use-draft.js";
import { useSend } from "../../../parts/forms/use-send.js";

export function useObjectionAloud(ballot: Ballot | null): ChairAction {
  const opening = useOpening();
  const isAsked = ballot?.mode === "CONSENSUS" && (ballot.state === "OPEN" || ballot.state === "LOCKING");
  const lack = useNeeds().chair ?? unless(isAsked, "noConsensusAsked");
  return action("objectionAloud", lack, opening(ObjectionDialog, { ballotId: ballot?.id ?? "" }));
}

export function useReservationAloud(ballot: Ballot | null): ChairAction {
  const opening = useOpening();
  const lack = unless(ballot && takesReservations(ballot), "noConsensus");
  return action("reservationAloud", lack, opening(ReservationDialog, { ballotId: ballot?.id ?? "" }));
}

interface DialogProps extends Closable {
  readonly ballotId: string;
}

function ObjectionDialog({ ballotId, onClose }: DialogProps) {
  const send = useSend();
  const { field, sending } = useWords(`objection aloud ${ballotId}`, t("delegate.consensus.reason"), false);
  return (
    <EntryDialog
      title={t("aloud.objection")}
      words={t("aloud.objection.words")}
      ifAbsent="aloud.absent.refused"
      enter={(onBehalfOfId) =>
        sending((words) => send(AloudObjectDocument, { input: { ballotId, onBehalfOfId, reason: words || null } }))
      }
      onClose={onClose}
    >
      {field}
    </EntryDialog>
  );
}

function ReservationDialog({ ballotId, onClose }: DialogProps) {
  const send = useSend();
  const { field, sending } = useWords(`reservation aloud ${ballotId}`, t("reservation.statement"), true);
  const reserve = (onBehalfOfId: string, statement: string | null) =>
    send(AloudReserveDocument, { input: { ballotId, choice: "FOR", isReservation: true, onBehalfOfId, statement } });
  return (
    <EntryDialog
      title={t("aloud.reservation")}
      words={t("reservation.words")}
      enter={(onBehalfOfId) => sending((words) => reserve(onBehalfOfId, words))}
      takeBack={(onBehalfOfId) => reserve(onBehalfOfId, null)}
      onClose={onClose}
    >
      {field}
    </EntryDialog>
  );
}

/** A field whose words stay in the browser until `sending` has succeeded. */
function useWords(draft: string, label: string, isRequired: boolean) {
  const { text, write, remove } = useDraft(draft);
  const field = (
    <label>
      {label}
      <LimitedTextarea
        name={draft}
        rows={3}
        dir="auto"
        limit={2000}
        required={isRequired}
        value={text}
        onChange={({ target }) => write(target.value)}
      />
    </label>
  );
  const sending = async (send: (words: string) => Promise<Outcome<unknown>>): Promise<Outcome<unknown>> => {
    const outcome = await send(text.trim());
    if (outcome.kind === "done") remove();
    return outcome;
  };
  return { field, sending };
}
