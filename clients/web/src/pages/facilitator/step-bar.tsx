import { Fragment, type ReactNode } from "react";
import { AskForIdeasStep } from "../../features/breakout/board/board-question.js";
import {
  AskForPrioritiesStep,
  CloseRankingStep,
  WaitForIdeasStep,
  ReportPrioritiesStep,
  WriteTextStep,
} from "../../features/breakout/board/board-steps.js";
import { NextButton } from "../../features/chair/next-button.js";
import { nextStep, type Step } from "../../features/chair/next-step.js";
import { useProgress } from "../../features/chair/progress.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { obstacleTo } from "../../features/chair/situation.js";
import { LastChange } from "../../features/chair/undo.js";
import { ShowTableStep } from "../../features/report-back/lazy-cards.js";
import { CloseStep } from "../../features/straw-poll/chair.js";
import { CompareStep, MergeStep } from "../../features/twins/compare-step.js";
import { useTwins } from "../../features/twins/use-twins.js";
import { t } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { BallotButton } from "./ballot/ballot-steps.js";
import { ChangeTextStep } from "./ballot/disagreement.js";
import { ObstacleStep } from "./ballot/obstacle.js";
import { NextVoteStep } from "./ballot/vote-step.js";
import { EndorseStep, ToListStep } from "./endorsement/endorse-step.js";
import { AfterEarlyCheckIns } from "./meeting/early-check-ins.js";
import { DownloadStep, SittingButton } from "./meeting/meeting-steps.js";
import { AdmitStep } from "./people/joining.js";
import { AwaitReturnStep, BringBackStep, ToPlenaryStep } from "./regions/split-steps.js";
import { DraftingButton, ShowTextStep, TextButton } from "./text/text-steps.js";

/** The bar at the bottom: what has just happened, the settings of the next step, and the filled button. */
export function StepBar() {
  return (
    <footer className="steps" aria-label={t("steps.title")}>
      <LastChange />
      <ErrorBoundary>
        <NextStep />
      </ErrorBoundary>
    </footer>
  );
}

function NextStep() {
  const { roundTable, mayPreside, liveBallotId, currentTextId, item } = useRoundTable();
  const { situation, ballot, text, stage } = useProgress();
  const step = nextStep(situation);
  // No ballot may open before its twins are known.
  const awaitsTwins =
    useTwins(item).isLoading &&
    (step === "vote" || step === "discuss" || (step === "endorse" && situation.endorsement === "WAITING"));
  if (step === "download") return <DownloadStep />;
  if (roundTable.state === "CANCELLED") return null;
  if (!mayPreside) return <p className="step-note steps-follow">{t("steps.follow")}</p>;
  // A ballot, the ideas and the paragraphs do not need the details of the text, so they work even if those cannot be loaded.
  const needsText = step !== "drafting" && step !== "endorse" && step !== "closeRanking" && stage !== "ideas";
  const isLoading = liveBallotId && step !== "endorse" ? !ballot : needsText && currentTextId !== null && !text;
  if (!step || isLoading || awaitsTwins) return <NextButton label={t("page.loading")} />;
  const obstacle = obstacleTo(step, roundTable, text);
  const button = obstacle ? (
    <ObstacleStep key={obstacle} obstacle={obstacle} />
  ) : (
    <Fragment key={`${step} ${item?.id} ${step === "endorse" || currentTextId}`}>{BUTTONS[step]()}</Fragment>
  );
  return step === "openSitting" && obstacle !== "conference" ? (
    <AfterEarlyCheckIns>{button}</AfterEarlyCheckIns>
  ) : (
    button
  );
}

const BUTTONS: Readonly<Record<Exclude<Step, "download">, () => ReactNode>> = {
  takeChair: () => <SittingButton step="takeChair" />,
  admit: () => <AdmitStep />,
  bringBack: () => <BringBackStep />,
  awaitReturn: () => <AwaitReturnStep />,
  toPlenary: () => <ToPlenaryStep />,
  openSitting: () => <SittingButton step="openSitting" />,
  resumeSitting: () => <SittingButton step="resumeSitting" />,
  goToItem: () => <SittingButton step="goToItem" />,
  backToItem: () => <SittingButton step="backToItem" />,
  backToStage: () => <SittingButton step="backToStage" />,
  closePoll: () => <SittingButton step="closePoll" />,
  closeStrawPoll: () => <CloseStep />,
  askForIdeas: () => <AskForIdeasStep />,
  waitForIdeas: () => <WaitForIdeasStep />,
  askForPriorities: () => <AskForPrioritiesStep />,
  closeRanking: () => <CloseRankingStep />,
  reportPriorities: () => <ReportPrioritiesStep />,
  showTable: () => <ShowTableStep />,
  hidePriorities: () => <SittingButton step="hidePriorities" />,
  writeText: () => <WriteTextStep />,
  toText: () => <TextButton step="toText" />,
  openDraft: () => <TextButton step="openDraft" />,
  showText: () => <ShowTextStep />,
  discuss: () => <TextButton step="discuss" />,
  compare: () => <CompareStep />,
  merge: () => <MergeStep />,
  drafting: () => <DraftingButton />,
  vote: () => <NextVoteStep />,
  changeText: () => <ChangeTextStep />,
  endorse: () => <EndorseStep />,
  toList: () => <ToListStep />,
  callNext: () => <BallotButton step="callNext" />,
  adoptByConsensus: () => <BallotButton step="adoptByConsensus" />,
  closeVote: () => <BallotButton step="closeVote" />,
  countdown: () => <BallotButton step="countdown" />,
  announce: () => <BallotButton step="announce" />,
  forward: () => <TextButton step="forward" />,
  nextText: () => <TextButton step="nextText" />,
  nextItem: () => <SittingButton step="nextItem" />,
  closeSitting: () => <SittingButton step="closeSitting" />,
};
