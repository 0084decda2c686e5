import {
  FacilitatorShowPriorityTableDocument,
  FacilitatorTakeChairDocument,
} from "../../../api/generated/facilitator-actions.js";
import { NextButton } from "../../../features/chair/next-button.js";
import { nextItem, type SittingStep } from "../../../features/chair/next-step.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { currentItem } from "../../../features/chair/shown.js";
import type { Item } from "../../../features/chair/types.js";
import { useAct } from "../../../features/chair/use-act.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { someOf } from "../../../features/drafting/labels.js";
import { useReportDownload } from "../../../features/ending/use-report-download.js";
import { ClosePollDialog } from "../../../features/presentation/close-poll-dialog.js";
import { ReopenButton } from "../../../features/structure/reopen-button.js";
import { t, type Values } from "../../../messages/messages.js";
import { interruptedBy } from "../../../parts/round-table/interrupted.js";
import { nameOf } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { CloseSittingDialog } from "./sitting-dialogs.js";
import { firstItem, useAgendaMoves } from "./use-agenda-moves.js";
import { useBreak } from "./use-break.js";

/** The filled button for the steps of the meeting and its agenda. */
export function SittingButton({ step }: { readonly step: SittingStep }) {
  const { roundTable, otherItem, chooseText } = useRoundTable();
  const { situation, showStage } = useProgress();
  const { act } = useAct();
  const moves = useAgendaMoves();
  const { resume } = useBreak();
  const opening = useOpening();
  const input = { roundTableId: roundTable.id };
  const item = currentItem(roundTable);
  const numbered = (of: Item | undefined): Values => ({ number: of?.position ?? 0 });
  const steps: Record<SittingStep, readonly [label: string, run: () => unknown]> = {
    takeChair: [t("action.takeChair"), () => act(FacilitatorTakeChairDocument, { input })],
    openSitting: [t("action.openMeeting"), moves.open],
    resumeSitting: [t("steps.resumeSitting"), resume],
    closePoll: [t("steps.closePoll"), opening(ClosePollDialog, { id: item?.presentation?.id ?? "" })],
    hidePriorities: [
      t("action.hideRegions"),
      () => act(FacilitatorShowPriorityTableDocument, { input: { agendaItemId: item!.id, isShown: false } }),
    ],
    goToItem: [t("action.goToItem", numbered(otherItem)), () => moves.goToItem(otherItem!)],
    backToItem: [t("text.back", numbered(item)), () => chooseText(null)],
    backToStage: [t("steps.backTo", { step: t(`stage.${situation.stage}`) }), () => showStage(situation.stage)],
    nextItem: [t("steps.nextItem", numbered(nextItem(roundTable.agendaItems))), moves.goOn],
    closeSitting: [t("action.endMeeting"), opening(CloseSittingDialog, { finishedId: item?.id })],
  };
  const [label, run] = steps[step];
  const first = step === "openSitting" && firstItem(roundTable, otherItem);
  return (
    <NextButton
      label={label}
      note={
        first ? (
          <p className="quiet">{t("steps.itemOpensToo", numbered(first))}</p>
        ) : (
          (step === "nextItem" || step === "closeSitting") && <SpeakersLeft />
        )
      }
      onPress={run}
    />
  );
}

/** Those whom the end of the item would cut off. */
function SpeakersLeft() {
  const { roundTable } = useRoundTable();
  const { speaker } = roundTable;
  const turns = [speaker, interruptedBy(speaker), ...(currentItem(roundTable)?.speakersList.queue ?? [])];
  const names = turns.flatMap((turn) => (turn ? nameOf(turn.delegation) : []));
  return names.length > 0 && <p className="notice is-warning">{t("steps.speakersLeft", { names: someOf(names) })}</p>;
}

export function DownloadStep() {
  const { id, title, conference } = useRoundTable().roundTable;
  const { label, run, isBusy, problem, summary, settings, internalRecord } = useReportDownload(id);
  const note = (
    <>
      <div className="ending-step">
        <p>
          {t("steps.over")}{" "}
          {conference.myParticipation?.isSecretariat && (
            <ReopenButton kind="roundTable" id={id} name={title} className="button is-small is-plain" />
          )}
        </p>
        {internalRecord}
      </div>
      <Problem message={problem} />
    </>
  );
  return (
    <NextButton label={label} isBusy={isBusy} note={note} summary={summary} onPress={run}>
      {settings}
    </NextButton>
  );
}
