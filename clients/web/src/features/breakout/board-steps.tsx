import type { ComponentType } from "react";
import {
  BoardCloseBreakoutDocument,
  BoardCloseRankingDocument,
  BoardOpenBreakoutDocument,
} from "../../api/generated/breakout-board.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { useDialogs } from "../../parts/dialog.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import type { BreakoutStep } from "../chair/next-step.js";
import type { OtherStep } from "../chair/types.js";
import type { WithPageParts } from "../chair/page-parts.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useReportChange } from "../chair/undo.js";
import { useBoard } from "./board-context.js";
import { boardSituation } from "./board-situation.js";
import { expectedAnswers } from "./breakout-state.js";
import { useDraftFromPriority } from "./first-priority.js";
import type { Closable } from "../../parts/form-dialog.js";
import { CloseRankingDialog, EndDialog, OpenRankingDialog, QuestionDialog, ReportDialog } from "./step-dialogs.js";
import { useGrouping } from "./use-grouping.js";
import { useSend } from "../../parts/use-send.js";

/** The bar at the bottom, with the steps of the breakout of the item under discussion. */
export function BoardSteps({ page }: WithPageParts) {
  const { breakout, item } = useBoard();
  const { roundTable } = useRoundTable();
  return (
    <page.Steps
      roundTable={roundTable}
      breakout={{
        situation: boardSituation(breakout, item),
        track: (step, place) => <Track page={page} step={step} place={place} key={step} />,
        otherSteps: useOtherSteps(),
      }}
    />
  );
}

function Track({ page, step, place }: WithPageParts & { readonly step: BreakoutStep; readonly place: number }) {
  const { run, isBusy, problem } = useStep(step);
  const isEnd = step === "endBreakout";
  const label = t(isEnd ? "board.end" : `board.step.${step}`);
  const labels = [t("board.step.askForPriorities"), t("board.closeRanking"), t("board.step.reportPriorities")];
  const last = useBoard().breakout.ranking?.isReported ? "board.rank.reported" : "breakout.rank.closed";
  const done = isEnd ? [t(last)] : [t("board.rank.asked"), t("breakout.rank.closed")];
  return labels.map((other, index) => (
    <li key={index} data-now={index + 1 === place || undefined}>
      {index + 1 < place && (
        <>
          <Icon name="check" /> {done[index]}
        </>
      )}
      {index + 1 > place && !isEnd && step !== "draftFromPriority" && <span className="later">{other}</span>}
      {index + 1 === place && (
        <>
          {run ? (
            <page.StepButton label={label} isBusy={isBusy} onPress={() => void run()} />
          ) : (
            <p className="countdown-step">{label}</p>
          )}
          <Problem message={problem} />
        </>
      )}
    </li>
  ));
}

function useStep(step: BreakoutStep) {
  const { ranking } = useBoard().breakout;
  const { seats } = useRoundTable().roundTable;
  const { createTopic } = useGrouping();
  const openDialog = useDialogs();
  const closeRanking = useAction(BoardCloseRankingDocument);
  const end = useEnd();
  const draft = useDraftFromPriority(step === "draftFromPriority");
  const rankingId = ranking?.id ?? "";
  const steps: Readonly<Record<BreakoutStep, (() => unknown) | null>> = {
    waitForIdeas: null,
    newTopic: () => createTopic(),
    askForPriorities: () => openDialog((close) => <OpenRankingDialog onClose={close} />),
    closeRanking: () =>
      ranking!.answerCount > 0 && ranking!.answerCount >= expectedAnswers(ranking!, seats)
        ? closeRanking.run({ input: { rankingId } })
        : openDialog((close) => <CloseRankingDialog rankingId={rankingId} onClose={close} />),
    reportPriorities: () => openDialog((close) => <ReportDialog rankingId={rankingId} onClose={close} />),
    draftFromPriority: draft.run,
    endBreakout: end,
  };
  return {
    run: steps[step],
    isBusy: closeRanking.isBusy || draft.isBusy,
    problem: closeRanking.problem ?? draft.problem,
  };
}

/** Returns a function that ends the breakout, and offers to undo it. */
function useEnd(): () => Promise<void> {
  const { breakout, item } = useBoard();
  const send = useSend();
  const report = useReportChange();
  return async (): Promise<void> => {
    const outcome = await send(BoardCloseBreakoutDocument, { input: { breakoutId: breakout.id } });
    if (outcome.kind !== "done") return report(outcome.message, null);
    report(t("board.ended"), () => send(BoardOpenBreakoutDocument, { input: { agendaItemId: item.id } }));
  };
}

/** With these, the chair skips or repeats steps. */
function useOtherSteps(): readonly OtherStep[] {
  const { ranking, topics } = useBoard().breakout;
  const openDialog = useDialogs();
  const end = useEnd();
  const opening = (StepDialog: ComponentType<Closable>) => () => openDialog((close) => <StepDialog onClose={close} />);
  return [
    [
      !ranking?.isOpen && topics.length >= 2,
      ranking ? t("board.rank.again") : `${t("board.step.askForPriorities")} …`,
      opening(OpenRankingDialog),
    ],
    [true, `${t("board.changeQuestion")} …`, opening(QuestionDialog)],
    ranking?.isOpen ? [true, `${t("board.end")} …`, opening(EndDialog)] : [true, t("board.end"), end],
  ];
}
