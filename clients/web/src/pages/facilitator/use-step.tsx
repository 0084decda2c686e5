import * as mutations from "../../api/generated/facilitator-actions.js";
import { nextItem, type Step } from "../../features/chair/next-step.js";
import { type Item, type RoundTable, useRoundTable } from "../../features/chair/round-table-context.js";
import { currentItem } from "../../features/chair/shown.js";
import { nextText } from "../../features/chair/situation.js";
import { numberOf, openAmendments } from "../../features/chair/text-query.js";
import type { Ballot, TextDetails } from "../../features/chair/types.js";
import { useReportChange } from "../../features/chair/undo.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { useDialogs } from "../../parts/dialog.js";
import { nameOf } from "../../parts/names.js";
import { presentWithoutVote } from "./ballot/ballot-panel.js";
import { CloseVoteDialog } from "./ballot/close-vote-dialog.js";
import { rollCallState } from "./ballot/roll-call.js";
import { useGoToItem } from "./meeting/use-go-to-item.js";
import { useGoingThrough } from "./use-going-through.js";
import { useNextItem } from "./meeting/use-next-item.js";
import { VoteDialog } from "./ballot/vote-dialog.js";
import { ShowTextDialog, useItemDraft } from "./text/lazy-dialogs.js";
import { ClosePollDialog } from "../../features/presentation/close-poll-dialog.js";
import { CloseSittingDialog } from "./meeting/sitting-dialogs.js";
import { ForwardDialog } from "../../parts/forward-dialog.js";
import { MotionDialog } from "./ballot/motion-dialog.js";
import { AskForIdeasDialog } from "../../features/breakout/ask-dialog.js";

/** Some steps, and the state of their mutations. */
interface Steps {
  readonly steps: Partial<Record<Step, () => unknown>>;
  readonly actions: readonly { readonly isBusy: boolean; readonly problem: string | null }[];
}

/** Returns the labels of the steps and the function that takes them. Joining, breakouts and straw polls bring their own. */
export function useStep(roundTable: RoundTable, ballot: Ballot | null, text: TextDetails | null) {
  const { seats, otherItem } = useRoundTable();
  const all = [useSittingSteps(roundTable), useBallotSteps(ballot), useTextSteps(roundTable, text)];
  const actions = all.flatMap((some) => some.actions);
  const label = (step: Step): string => {
    const [amendment] = text ? openAmendments(text) : [];
    if (step === "voteOnAmendment" && amendment) {
      // The chair first decides what happens to an amendment that contradicts an adopted one.
      const key = amendment.contradictions.length > 0 ? "steps.decideOnAmendment" : "steps.voteOnAmendment";
      return t(key, { number: numberOf(amendment) });
    }
    if (step === "adoptByConsensus" && ballot?.motion) return t("steps.decideByConsensus");
    if (step === "askForIdeas") return t("other.askForIdeas");
    if (step === "callNext") {
      const { next, unmarked } = rollCallState(ballot!, seats);
      return next ? t("rollCall.next", { name: nameOf(next.delegation) }) : t("rollCall.finish", { count: unmarked });
    }
    const item =
      step === "nextItem"
        ? nextItem(roundTable.agendaItems)
        : step === "goToItem"
          ? otherItem
          : currentItem(roundTable);
    return t(step === "backToItem" ? "text.back" : (`steps.${step}` as "steps.closeVote"), {
      number: item?.position ?? 0,
    });
  };
  return {
    label,
    run: (step: Step): unknown => all.find(({ steps }) => step in steps)?.steps[step]!(),
    problem: actions.find(({ problem }) => problem !== null)?.problem,
    isBusy: actions.some(({ isBusy }) => isBusy),
  };
}

/** Returns the item that opens with the sitting: the one that the chair has chosen, or else the first one. */
export const firstItem = ({ agendaItems }: RoundTable, chosen: Item | undefined): Item | undefined =>
  chosen?.state === "PENDING" ? chosen : nextItem(agendaItems);

function useSittingSteps(roundTable: RoundTable): Steps {
  const { otherItem, textId, draftId, chooseText } = useRoundTable();
  const openDialog = useDialogs();
  const report = useReportChange();
  const changeItem = useNextItem(roundTable);
  const goTo = useGoToItem();
  const takeChair = useAction(mutations.FacilitatorTakeChairDocument);
  const open = useAction(mutations.FacilitatorOpenRoundTableDocument);
  const undoOpening = useAction(mutations.FacilitatorUndoRoundTableOpeningDocument);
  const takeUp = useAction(mutations.FacilitatorTakeUpAgendaItemDocument);
  const resume = useAction(mutations.FacilitatorResumeRoundTableDocument);
  const show = useAction(mutations.FacilitatorShowPriorityTableDocument);
  const input = { roundTableId: roundTable.id };
  const item = currentItem(roundTable);
  const steps: Steps["steps"] = {
    takeChair: () => takeChair.run({ input }),
    openSitting: async () => {
      if ((await open.run({ input }))?.kind !== "done") return;
      const first = firstItem(roundTable, otherItem);
      if (first) await takeUp.run({ input: { agendaItemId: first.id } });
      if (!textId && !draftId) chooseText(null);
      report(t("steps.sittingIsOpen"), () => undoOpening.run({ input }));
    },
    resumeSitting: () => resume.run({ input }),
    askForIdeas: () => openDialog((close) => <AskForIdeasDialog item={item!} onClose={close} />),
    finishItem: changeItem.run,
    nextItem: changeItem.run,
    goToItem: () => goTo.go(otherItem!),
    backToItem: () => chooseText(null),
    backToBoard: () => chooseText(null),
    hidePriorities: () => show.run({ input: { agendaItemId: item!.id, isShown: false } }),
    closePoll: () => openDialog((close) => <ClosePollDialog id={item!.presentation!.id} onClose={close} />),
    closeSitting: () => openDialog((close) => <CloseSittingDialog roundTable={roundTable} onClose={close} />),
  };
  return { steps, actions: [takeChair, open, takeUp, resume, show, changeItem, goTo] };
}

function useBallotSteps(ballot: Ballot | null): Steps {
  const { seats, chooseText } = useRoundTable();
  const openDialog = useDialogs();
  const lock = useAction(mutations.FacilitatorLockBallotDocument);
  const call = useAction(mutations.FacilitatorCallNextDelegationDocument);
  const declare = useAction(mutations.FacilitatorDeclareDecisionDocument);
  const actions = [lock, call, declare];
  if (!ballot) return { steps: {}, actions };
  const input = { ballotId: ballot.id };
  const closeVote = (): void => {
    if (ballot.mode === "RECORDED" && presentWithoutVote(ballot, seats).length === 0) void lock.run({ input });
    else openDialog((close) => <CloseVoteDialog opened={ballot} onClose={close} />);
  };
  const steps: Steps["steps"] = {
    callNext: () => {
      const lastCall = ballot.calledDelegations.at(-1)?.number ?? 0;
      return call.run({ input: { ...input, lastCall, delegationId: null } });
    },
    adoptByConsensus: closeVote,
    closeVote,
    announce: () => {
      // The page stays with the text and its result until the chair goes on.
      if (!ballot.amendment) chooseText(ballot.recommendation.id);
      return declare.run({ input });
    },
  };
  return { steps, actions };
}

function useTextSteps(roundTable: RoundTable, text: TextDetails | null): Steps {
  const { chooseText } = useRoundTable();
  const openDialog = useDialogs();
  const draft = useItemDraft();
  const goThrough = useGoingThrough();
  const vote = (): void => {
    const amendmentId = openAmendments(text!)[0]?.id ?? null;
    openDialog((close) => <VoteDialog text={text!} amendmentId={amendmentId} onClose={close} />);
  };
  const steps: Steps["steps"] = {
    goThrough: () => goThrough(text!.id),
    voteAgain: vote,
    voteOnAmendment: vote,
    voteOnText: vote,
    motion: () => openDialog((close) => <MotionDialog text={text!} onClose={close} />),
    forward: () => openDialog((close) => <ForwardDialog text={text!} onClose={close} />),
    nextText: () => chooseText(nextText(roundTable, text)!.id),
    showText: () => openDialog((close) => <ShowTextDialog id={draft!} onClose={close} />),
  };
  return { steps, actions: [] };
}
