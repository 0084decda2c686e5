import { useLocation } from "wouter";
import { FacilitatorTakeChairDocument } from "../../../api/generated/facilitator-actions.js";
import { ItemStrawPollsDocument } from "../../../api/generated/straw-polls.js";
import { action, type ChairAction, labelOfAction, unless, useNeeds } from "../../../features/chair/actions.js";
import { PlainDialog } from "../../../features/chair/plain-dialog.js";
import { possibleSteps } from "../../../features/chair/possible-steps.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { obstacleTo } from "../../../features/chair/situation.js";
import { useAct } from "../../../features/chair/use-act.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { AskDialog } from "../../../features/straw-poll/ask-dialog.js";
import { EarlierDialog } from "../../../features/straw-poll/earlier-dialog.js";
import { ofType } from "../../../live/event-subjects.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { useApp } from "../../../parts/app-context.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { useStartedMeetings } from "../../../parts/frame/started-meetings.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { useSplitAction } from "../regions/split-action.js";
import { HallScreenDialog } from "./hall-screen-dialog.js";
import { RenameDialog } from "./rename-dialog.js";
import { CloseSittingDialog, EndTodayDialog, SuspendDialog } from "./sitting-dialogs.js";
import { useAgendaMoves } from "./use-agenda-moves.js";

export function useMeetingActions(): ChairAction[] {
  const { roundTable } = useRoundTable();
  const { id, state, conference } = roundTable;
  const needs = useNeeds();
  const opening = useOpening();
  const moves = useAgendaMoves();
  const [, navigate] = useLocation();
  const mayOpen = needs.chair ?? obstacleTo("openSitting", roundTable, null);
  const manages = unless(conference.myParticipation?.isSecretariat, "notSecretariat");
  const started = useStartedMeetings(useApp().session)?.find(({ conferenceId }) => conferenceId === conference.id);
  return [
    action("hall", needs.chair, opening(HallScreenDialog, { roundTable })),
    action("changeAgenda", needs.chair ?? needs.notOver, () => navigate(`/table/${id}/agenda`)),
    action("translations", unless(conference.workingLanguages.length > 1, "oneLanguage"), () =>
      navigate(`/desk/${id}`),
    ),
    action("download", null, () => navigate(`/conference/${conference.id}/files`)),
    action("renameMeeting", manages, opening(RenameDialog, {})),
    action("setUp", manages, () => navigate(`/conference/${conference.id}/set-up`)),
    action("newMeeting", manages ?? unless(started?.mayStartAnother, "notStarter"), () => navigate("/start")),
    state === "SCHEDULED"
      ? action("openMeeting", mayOpen, moves.open)
      : action("pauseOrEnd", needs.chair ?? needs.noSplit ?? needs.free, opening(PauseDialog, {})),
  ];
}

export function usePauseActions(): ChairAction[] {
  const { roundTable } = useRoundTable();
  const needs = useNeeds();
  const opening = useOpening();
  const lack = needs.chair ?? needs.noSplit ?? needs.free;
  return [
    action("takeBreak", lack, opening(SuspendDialog, { roundTable })),
    action("endToday", lack, opening(EndTodayDialog, { roundTable })),
    action("endMeeting", lack, opening(CloseSittingDialog, {})),
  ];
}

function PauseDialog({ onClose }: Closable) {
  return (
    <PlainDialog title={t("pause.title")} onClose={onClose}>
      <div className="ways">
        {usePauseActions().map((entry) => (
          <button key={entry.name} type="button" onClick={() => void entry.run()}>
            <strong>{labelOfAction(entry)}</strong>{" "}
            <span className="small quiet">{enumLabel("actionHint", entry.name)}</span>
          </button>
        ))}
      </div>
    </PlainDialog>
  );
}

/** What stands in the user's own menu. */
export function useOwnActions(): ChairAction[] {
  const { roundTable } = useRoundTable();
  const { takeChair } = possibleSteps(roundTable, useProgress().ballot, null);
  const needs = useNeeds();
  const { act } = useAct();
  const lack = unless(
    takeChair,
    needs.notOver ?? needs.noVote ?? (roundTable.myAdmission.isPresiding ? "presiding" : "notChair"),
  );
  return [
    action("takeChair", lack, () => act(FacilitatorTakeChairDocument, { input: { roundTableId: roundTable.id } })),
  ];
}

/** What can be done with the item that the page shows. */
export function useItemActions(): ChairAction[] {
  const { roundTable, item, otherItem } = useRoundTable();
  const needs = useNeeds();
  const opening = useOpening();
  const moves = useAgendaMoves();
  const agendaItemId = item?.id ?? "";
  const { data } = useRoundTableQuery(
    ItemStrawPollsDocument,
    { id: agendaItemId, locale: locale() },
    { pause: !item, changedBy: ofType(/^StrawPoll(Opened|Discarded)/) },
  );
  const hasPolls = item && data?.node && "strawPolls" in data.node && data.node.strawPolls.length > 0;
  const leads = needs.chair ?? needs.free;
  const leaves = (otherItem?.id === roundTable.splitItem?.id ? null : needs.noSplit) ?? leads;
  return [
    useSplitAction(),
    action("quickPoll", leads ?? (item?.state === "PENDING" ? null : needs.item), opening(AskDialog, { agendaItemId })),
    action("earlierPolls", unless(hasPolls, "noPoll"), opening(EarlierDialog, { agendaItemId })),
    action("finishItem", needs.noSplit ?? leads ?? needs.item, moves.goOn),
    action("postponeItem", needs.noSplit ?? leads ?? needs.item, moves.postpone),
    ...(otherItem ? [action("goToItem", leaves, () => moves.goToItem(otherItem), { number: otherItem.position })] : []),
  ];
}
