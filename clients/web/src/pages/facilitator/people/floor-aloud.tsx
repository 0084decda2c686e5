import { useRef, useState } from "react";
import {
  FacilitatorCloseSpeakersListDocument,
  FacilitatorOpenSpeakersListDocument,
} from "../../../api/generated/facilitator-actions.js";
import { AloudRequestFloorDocument, AloudWithdrawRequestDocument } from "../../../api/generated/said-aloud.js";
import type { InterventionKind } from "../../../api/generated/types.js";
import { action, type ChairAction, unless, useNeeds } from "../../../features/chair/actions.js";
import { EntryDialog } from "../../../features/chair/entry-dialog.js";
import { useProgress } from "../../../features/chair/progress.js";
import { isUndecided } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { currentItem } from "../../../features/chair/shown.js";
import type { Item } from "../../../features/chair/types.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { t } from "../../../messages/messages.js";
import { enumLabel, type Outcome } from "../../../parts/forms/action.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { useTakeBackPresence } from "./correct-attendance.js";
import { USUAL_SPEAKING_SECONDS } from "./list-controls.js";

/** `first`: the name of the delegation, if the action stands beside one. */
export function useFloorAloud(first = ""): ChairAction {
  const item = currentItem(useRoundTable().roundTable);
  const opening = useOpening();
  return action(
    "floorAloud",
    useNeeds().open ?? unless(item, "otherItem"),
    opening(FloorDialog, { item: item!, first }),
  );
}

/** Puts a delegation that raises its nameplate on the list. The chair can add it to a closed one, which opens only for that. */
function FloorDialog({ item, first, onClose }: Closable & { readonly item: Item; readonly first: string }) {
  const { roundTable, seats, mayPreside } = useRoundTable();
  const send = useSend();
  const subjects = useSubjects();
  const [kind, setKind] = useState<InterventionKind>("STATEMENT");
  const takeBackPresence = useTakeBackPresence();
  const entered = useRef({ id: "", wasAbsent: false });
  const agendaItemId = item.id;
  const { isOpen, seconds } = (roundTable.agendaItems.find(({ id }) => id === agendaItemId) ?? item).speakersList;
  const opensList = mayPreside && !isOpen && (kind === "STATEMENT" || kind === "QUESTION");
  const enter = async (onBehalfOfId: string): Promise<Outcome<unknown>> => {
    const wasAbsent = seats.get(onBehalfOfId)?.isPresent === false;
    if (opensList) {
      const input = { agendaItemId, seconds: seconds ?? USUAL_SPEAKING_SECONDS };
      const opened = await send(FacilitatorOpenSpeakersListDocument, { input });
      if (opened.kind !== "done") return opened;
    }
    const outcome = await send(AloudRequestFloorDocument, {
      input: { agendaItemId, kind, onBehalfOfId, ...subjects[kind] },
    });
    if (outcome.kind === "done") entered.current = { id: outcome.success.intervention.id, wasAbsent };
    if (opensList) await send(FacilitatorCloseSpeakersListDocument, { input: { agendaItemId } });
    return outcome;
  };
  const undo = async (onBehalfOfId: string): Promise<Outcome<unknown>> => {
    const { id: interventionId, wasAbsent } = entered.current;
    const outcome = await send(AloudWithdrawRequestDocument, { input: { interventionId, onBehalfOfId } });
    return outcome.kind === "done" && wasAbsent ? takeBackPresence([onBehalfOfId]) : outcome;
  };
  return (
    <EntryDialog
      title={t("aloud.floor")}
      first={first}
      mayBeObserver
      ifAbsent={mayPreside ? "aloud.absent.floor" : "aloud.absent.refused"}
      enter={enter}
      undo={undo}
      onClose={onClose}
    >
      <label>
        {t("aloud.floor.kind")}
        <select value={kind} onChange={({ target }) => setKind(target.value as InterventionKind)}>
          {Object.keys(subjects).map((name) => (
            <option key={name} value={name}>
              {enumLabel("intervention", name)}
            </option>
          ))}
        </select>
      </label>
    </EntryDialog>
  );
}

/** Returns the kinds of request that are possible now, each with the text or ballot that it concerns. */
function useSubjects(): Partial<Record<InterventionKind, { recommendationId?: string; ballotId?: string }>> {
  const { ballot, text } = useProgress();
  const isVoting = ballot?.state === "OPEN" || ballot?.state === "LOCKING";
  const ended = text?.ballots.findLast(
    ({ state, isAgreement }) => !isAgreement && (state === "CLOSED" || state === "DECLARED"),
  );
  return {
    STATEMENT: {},
    QUESTION: {},
    POINT_OF_ORDER: isVoting ? { ballotId: ballot.id } : {},
    RIGHT_OF_REPLY: {},
    ...(text && isUndecided(text) && !isVoting && { EXPLANATION_OF_VOTE_BEFORE: { recommendationId: text.id } }),
    ...(ended && { EXPLANATION_OF_VOTE_AFTER: { ballotId: ended.id } }),
  };
}
