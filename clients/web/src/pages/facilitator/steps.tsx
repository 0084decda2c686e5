import type { ReactNode } from "react";
import * as mutations from "../../api/generated/facilitator-actions.js";
import type { StepsProps } from "../../features/chair/page-parts.js";
import { LazyReopenButton } from "../../features/structure/lazy-reopen-button.js";
import { useTimes } from "../../parts/app-context.js";
import { useAction } from "../../parts/action.js";
import { useSecondsUntil } from "../../parts/countdown.js";
import { useDialogs } from "../../parts/dialog.js";
import { Icon } from "../../parts/icon.js";
import { nameOf } from "../../parts/names.js";
import { Problem } from "../../parts/problem.js";
import { t } from "../../messages/messages.js";
import { OtherSteps, RapporteurSteps } from "./other-steps.js";
import { CloseVoteDialog } from "./close-vote-dialog.js";
import { VoteDialog } from "./vote-dialog.js";
import {
  alternativeStep,
  type BreakoutStep,
  isBreakoutStep,
  nextItem,
  nextStep,
  PLACES,
  type Situation,
  type Step,
  textStep,
} from "../../features/chair/next-step.js";
import { CloseSittingDialog, ForwardDialog, MotionDialog } from "./lazy-dialogs.js";
import { JoiningPart } from "./lazy-joining.js";
import { useJoining } from "../../features/joining/use-joining.js";
import { rollCallState } from "./roll-call.js";
import { type Item, type RoundTable, useRoundTable } from "../../features/chair/round-table-context.js";
import { StepButton } from "../../parts/step-button.js";
import { ballotToRepeat, openAmendments, numberOf, useText } from "../../features/chair/text-query.js";
import type { Ballot, OtherStep, TextDetails } from "../../features/chair/types.js";
import { LastChange, useReportChange } from "../../features/chair/undo.js";
import { presentWithoutVote, useBallot } from "./ballot-panel.js";
import { ShowTextDialog, useItemDraft } from "./writing-steps.js";
import { currentItem, useNextItem } from "./use-next-item.js";

/** The bar at the bottom: what is done, the one button that comes next, and what follows. Its height never changes. */
export function Steps({ roundTable, breakout, lacksBoard }: StepsProps) {
  const { liveBallotId, currentTextId, mayPreside, seats, boardItem, draftId } = useRoundTable();
  const draft = useItemDraft();
  const joining = useJoining();
  const ballot = useBallot(liveBallotId);
  const { text } = useText(currentTextId);
  const { label, run } = useStep(roundTable, ballot, text);
  if (!mayPreside)
    return (
      <footer className="steps" aria-label={t("steps.title")}>
        <RapporteurSteps text={text} />
        <p className="steps-follow">{t(roundTable.state === "CLOSED" ? "steps.over" : "steps.follow")}</p>
        <LastChange />
      </footer>
    );
  // The steps of a ballot do not need its text, so they work even if the text cannot be loaded.
  const isLoading = liveBallotId !== null ? !ballot : currentTextId !== null && !text;
  const item = currentItem(roundTable);
  const hasBreakout = item?.breakout?.isOpen && !lacksBoard;
  const situation: Situation = {
    ...situationOf(roundTable, ballot, text, seats),
    mayAdmit: Boolean(joining?.firsts.length),
    draft: draft ? (draft === draftId ? "OPEN" : "WAITING") : undefined,
    breakout: hasBreakout ? (breakout?.situation ?? (boardItem === item ? "LOADING" : "HIDDEN")) : undefined,
  };
  const step = isLoading ? null : nextStep(situation);
  const onText =
    (hasBreakout || step === "showText") && roundTable.state === "OPEN" && !liveBallotId && textStep(situation);
  const displaced = step === "admit" ? "openSitting" : onText;
  const first: readonly OtherStep[] = displaced ? [[true, label(displaced), () => run(displaced)]] : [];
  const place = step ? PLACES[step] : 0;
  return (
    <footer className="steps" aria-label={t("steps.title")}>
      <OtherSteps roundTable={roundTable} ballot={ballot} text={text} first={first} ofBoard={breakout?.otherSteps} />
      <ol className="track">
        {step && isBreakoutStep(step)
          ? breakout!.track(step, place)
          : [1, 2, 3].map((number) => (
              <li key={number} data-now={number === place || undefined}>
                {step && number === place ? (
                  <CurrentStep
                    key={step}
                    step={step}
                    alternative={alternativeStep(situation)}
                    roundTable={roundTable}
                    ballot={ballot}
                    text={text}
                  />
                ) : (
                  <OtherPlace number={number} place={place} step={step} ballot={ballot} roundTable={roundTable} />
                )}
              </li>
            ))}
      </ol>
      {roundTable.state === "CLOSED" ? <Closed roundTable={roundTable} /> : <LastChange />}
    </footer>
  );
}

function Closed({ roundTable: { id, title, conference } }: { readonly roundTable: RoundTable }) {
  return (
    <p className="last-change">
      {t("steps.over")}{" "}
      {conference.myParticipation?.isSecretariat && (
        <LazyReopenButton kind="roundTable" id={id} name={title} className="button is-small" />
      )}
    </p>
  );
}

function situationOf(
  roundTable: RoundTable,
  ballot: Ballot | null,
  text: TextDetails | null,
  seats: ReturnType<typeof useRoundTable>["seats"],
): Situation {
  const rollCall = ballot?.mode === "ROLL_CALL" ? rollCallState(ballot, seats) : null;
  return {
    sitting: roundTable.state,
    mayTakeChair: roundTable.presidingOfficer === null && roundTable.myAdmission.mayTakeChair,
    ballot,
    isCalling: rollCall !== null && (rollCall.next !== undefined || rollCall.unmarked > 0),
    question: text && questionOn(text),
    mayForward: text?.state === "ADOPTED" && roundTable.kind === "REGIONAL",
    hasCurrentItem: currentItem(roundTable) !== undefined,
    hasNextItem: nextItem(roundTable.agendaItems) !== undefined,
  };
}

function questionOn(text: TextDetails): Situation["question"] {
  if (text.draftingGroups.some(({ returnedAt }) => returnedAt === null)) return null;
  const [amendment] = openAmendments(text);
  const isVotable = text.state === "PROPOSED" || text.state === "UNDER_CONSIDERATION";
  if (ballotToRepeat(text, amendment?.id ?? null)) return "AGAIN";
  if (!isVotable) return null;
  return amendment ? "AMENDMENT" : "TEXT";
}

/** Returns the item that opens with the sitting: that of the text which the chair has opened, or else the first one. */
const firstItem = ({ agendaItems }: RoundTable, textId: string | null): Item | undefined =>
  agendaItems.find((item) => item.state === "PENDING" && item.recommendations.some(({ id }) => id === textId)) ??
  nextItem(agendaItems);

interface StepProps {
  readonly step: Step;
  readonly alternative: Step | null;
  readonly roundTable: RoundTable;
  readonly ballot: Ballot | null;
  readonly text: TextDetails | null;
}

function CurrentStep({ step, alternative, roundTable, ballot, text }: StepProps) {
  const { label, run, problem, isBusy } = useStep(roundTable, ballot, text);
  const seconds = useSecondsUntil(step === "countdown" ? (ballot?.closesAt ?? null) : null);
  if (step === "admit") return <JoiningPart place="step" />;
  if (step === "countdown") return <p className="countdown-step">{t("steps.closingIn", { seconds: seconds ?? 0 })}</p>;
  return (
    <>
      <StepButton label={label(step)} isBusy={isBusy} onPress={() => void run(step)} />
      {alternative && (
        <StepButton isPlain label={label(alternative)} isBusy={isBusy} onPress={() => void run(alternative)} />
      )}
      <Problem message={problem} />
    </>
  );
}

/** What is done, in places before the current one; what follows, in places after it. */
function OtherPlace({
  number,
  place,
  step,
  ballot,
  roundTable,
}: {
  readonly number: number;
  readonly place: number;
  readonly step: Step | null;
  readonly ballot: Ballot | null;
  readonly roundTable: RoundTable;
}): ReactNode {
  const times = useTimes();
  const { textId } = useRoundTable();
  if (number < place) {
    if (!ballot) return null;
    const at = number === 1 ? ballot.openedAt : ballot.closedAt;
    return (
      at && (
        <>
          <Icon name="check" /> {t(number === 1 ? "steps.openedAt" : "steps.closedAt", { at: times.time(at) })}
        </>
      )
    );
  }
  if (step === "admit" && number === 2) return <span className="later">{t("steps.thenOpen")}</span>;
  const first = firstItem(roundTable, textId);
  if (step === "openSitting" && number === 2 && first)
    return <span className="later">{t("steps.itemOpensToo", { number: first.position })}</span>;
  const next = nextItem(roundTable.agendaItems);
  if (step === "finishItem" && number === 2 && next)
    return <span className="later">{t("steps.itemFollows", { number: next.position })}</span>;
  const isVote = ballot !== null || step === "voteOnAmendment" || step === "voteOnText" || step === "voteAgain";
  return isVote && <span className="later">{t(number === 2 ? "close.now" : "steps.announce")}</span>;
}

/** Returns the texts of the steps and the function that takes them. */
function useStep(roundTable: RoundTable, ballot: Ballot | null, text: TextDetails | null) {
  const { seats, chooseText, textId } = useRoundTable();
  const openDialog = useDialogs();
  const draft = useItemDraft();
  const changeItem = useNextItem(roundTable);
  const takeChair = useAction(mutations.FacilitatorTakeChairDocument);
  const open = useAction(mutations.FacilitatorOpenRoundTableDocument);
  const takeUp = useAction(mutations.FacilitatorTakeUpAgendaItemDocument);
  const resume = useAction(mutations.FacilitatorResumeRoundTableDocument);
  const lock = useAction(mutations.FacilitatorLockBallotDocument);
  const call = useAction(mutations.FacilitatorCallNextDelegationDocument);
  const declare = useAction(mutations.FacilitatorDeclareDecisionDocument);
  const undoOpening = useAction(mutations.FacilitatorUndoRoundTableOpeningDocument);
  const report = useReportChange();
  const all = [takeChair, open, takeUp, resume, lock, call, declare];
  const [amendment] = text ? openAmendments(text) : [];
  const next = nextItem(roundTable.agendaItems);
  const rollCall = ballot?.mode === "ROLL_CALL" ? rollCallState(ballot, seats) : null;
  const input = { roundTableId: roundTable.id };

  const vote = (): void => {
    if (text) openDialog((close) => <VoteDialog text={text} amendmentId={amendment?.id ?? null} onClose={close} />);
  };
  const closeVote = (opened: Ballot): void => {
    const mayLockAtOnce = opened.mode !== "CONSENSUS" && opened.mode !== "ROLL_CALL";
    if (mayLockAtOnce && presentWithoutVote(opened, seats).length === 0 && opened.mode !== "SECRET")
      void lock.run({ input: { ballotId: opened.id } });
    else openDialog((close) => <CloseVoteDialog opened={opened} onClose={close} />);
  };

  const steps: Readonly<Record<Exclude<Step, "admit" | "countdown" | BreakoutStep>, () => unknown>> = {
    takeChair: () => takeChair.run({ input }),
    openSitting: async () => {
      if ((await open.run({ input }))?.kind !== "done") return;
      const first = firstItem(roundTable, textId);
      if (first) await takeUp.run({ input: { agendaItemId: first.id } });
      report(t("steps.sittingIsOpen"), () => undoOpening.run({ input }));
    },
    resumeSitting: () => resume.run({ input }),
    callNext: () => {
      const lastCall = ballot!.calledDelegations.at(-1)?.number ?? 0;
      return call.run({ input: { ballotId: ballot!.id, lastCall, delegationId: null } });
    },
    voteAgain: vote,
    voteOnAmendment: vote,
    voteOnText: vote,
    motion: () => openDialog((close) => <MotionDialog text={text!} onClose={close} />),
    forward: () => openDialog((close) => <ForwardDialog text={text!} onClose={close} />),
    finishItem: changeItem.run,
    nextItem: changeItem.run,
    showText: () => openDialog((close) => <ShowTextDialog id={draft!} onClose={close} />),
    backToBoard: () => chooseText(null),
    adoptByConsensus: () => closeVote(ballot!),
    closeVote: () => closeVote(ballot!),
    closeSitting: () => openDialog((close) => <CloseSittingDialog roundTable={roundTable} onClose={close} />),
    announce: async () => {
      const outcome = await declare.run({ input: { ballotId: ballot!.id } });
      // After a vote on the text or a motion that ends it, the next step decides which text comes next.
      if (outcome?.kind !== "done" || ballot!.amendment) return;
      if (!ballot!.motion || outcome.success.ballot.recommendation.state !== "UNDER_CONSIDERATION") chooseText(null);
    },
  };
  const label = (step: Step): string => {
    if (step === "voteOnAmendment" && text && amendment) {
      // The chair first decides what happens to an amendment that contradicts an adopted one.
      const key = amendment.contradictions.length > 0 ? "steps.decideOnAmendment" : "steps.voteOnAmendment";
      return t(key, { number: numberOf(amendment) });
    }
    if (step === "adoptByConsensus" && ballot?.motion) return t("steps.decideByConsensus");
    if (step === "finishItem") return t("steps.finishItem", { number: currentItem(roundTable)?.position ?? 0 });
    if (step === "nextItem" && next) return t("steps.nextItem", { number: next.position });
    if (step === "callNext" && rollCall)
      return rollCall.next
        ? t("rollCall.next", { name: nameOf(rollCall.next.delegation) })
        : t("rollCall.finish", { count: rollCall.unmarked });
    return t(`steps.${step}` as "steps.closeVote");
  };
  return {
    label,
    run: (step: Step): unknown =>
      step === "admit" || step === "countdown" || isBreakoutStep(step) ? undefined : steps[step](),
    problem: all.map(({ problem }) => problem).find((one) => one !== null) ?? changeItem.problem,
    isBusy: all.some(({ isBusy }) => isBusy) || changeItem.isBusy,
  };
}
