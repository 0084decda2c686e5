import { useLocation } from "wouter";
import {
  FacilitatorCloseBreakoutDocument,
  FacilitatorDeferAgendaItemDocument,
  FacilitatorFocusParagraphDocument,
  FacilitatorReopenAgendaItemDocument,
  FacilitatorShowPriorityTableDocument,
  FacilitatorTakeChairDocument,
} from "../../api/generated/facilitator-actions.js";
import type { OtherStepsProps } from "../../features/chair/page-parts.js";
import { useAction } from "../../parts/action.js";
import { Dialog, useDialogs } from "../../parts/dialog.js";
import { Menu } from "../../parts/menu.js";
import { Problem } from "../../parts/problem.js";
import { t } from "../../messages/messages.js";
import {
  AskForIdeasDialog,
  AllPresentDialog,
  CancelBallotDialog,
  ChooseItemDialog,
  ChooseQuestionDialog,
  CloseSittingDialog,
  HallScreenDialog,
  EndTodayDialog,
  FormGroupDialog,
  MotionDialog,
  SuspendDialog,
} from "./lazy-dialogs.js";
import { JoiningDialog } from "./lazy-joining.js";
import { useJoining } from "../../features/joining/use-joining.js";
import { OpenBallotDialog } from "./lazy-vote-dialogs.js";
import { useMoveStep } from "./move-text.js";
import { ReadInDialog } from "./read-ins.js";
import { type RoundTable, useRoundTable } from "../../features/chair/round-table-context.js";
import { ShortcutsDialog, useShortcuts } from "./shortcuts.js";
import type { OtherStep, TextDetails } from "../../features/chair/types.js";
import { useReportChange } from "../../features/chair/undo.js";
import { useNextItem } from "./use-next-item.js";
import { useWritingSteps } from "./writing-steps.js";

/** Everything that the chair can do beside the next step. */
export function OtherSteps({ roundTable, ballot, text, first, ofBoard }: OtherStepsProps) {
  const openDialog = useDialogs();
  const simple = useSimpleSteps(roundTable);
  const finish = useNextItem(roundTable);
  const writing = useWritingSteps(text);
  useShortcuts();
  const { presidingOfficer, myAdmission } = roundTable;
  const { mayTakeChair, isPresiding } = myAdmission;
  const isOver = roundTable.state === "CLOSED" || roundTable.state === "CANCELLED";
  const isOpen = roundTable.state === "OPEN";
  const isFree = isOpen && ballot === null;
  const takesVotes = ballot?.state === "OPEN" || ballot?.state === "LOCKING";
  const item = roundTable.agendaItems.find(({ state }) => state === "UNDER_DISCUSSION");
  const steps: readonly OtherStep[] = [
    ...first,
    ...(ofBoard ?? []),
    [
      !ofBoard && !isOver && item?.breakout?.isOpen === true,
      `${t("endBreakout.title")} …`,
      () => openDialog((close) => <EndBreakoutDialog breakoutId={item!.breakout!.id} onClose={close} />),
    ],
    [
      mayTakeChair && !isPresiding && presidingOfficer !== null && !takesVotes && !isOver,
      t("steps.takeChair"),
      simple.takeChair,
    ],
    useGoingThrough(isFree ? text : null),
    ...(isFree && text ? stepsOnText(roundTable, text, openDialog) : []),
    ...writing,
    useMoveStep(text),
    [
      isFree && item !== undefined && !item.breakout?.isOpen,
      t("other.askForIdeas"),
      () => openDialog((close) => <AskForIdeasDialog item={item!} onClose={close} />),
    ],
    [
      isFree && item !== undefined && roundTable.kind === "PLENARY",
      t(item?.showsPriorityTable ? "other.hidePriorities" : "other.showPriorities"),
      () => simple.showPriorities(item!.id, !item!.showsPriorityTable),
    ],
    [
      isFree,
      t("other.item"),
      () => openDialog((close) => <ChooseItemDialog roundTable={roundTable} onClose={close} />),
    ],
    [isFree && item !== undefined, t("steps.finishItem", { number: item?.position ?? 0 }), finish.run],
    [
      isFree && item !== undefined,
      t("other.defer", { number: item?.position ?? 0 }),
      () => simple.defer(item!.id, item!.position),
    ],
    [
      isFree,
      t("other.suspend"),
      () => openDialog((close) => <SuspendDialog roundTable={roundTable} onClose={close} />),
    ],
    [
      isFree,
      t("endToday.open"),
      () => openDialog((close) => <EndTodayDialog roundTable={roundTable} onClose={close} />),
    ],
    [
      takesVotes && (ballot.mode === "RECORDED" || ballot.mode === "ROLL_CALL"),
      t("readIn.note"),
      () => openDialog((close) => <ReadInDialog ballot={ballot!} onClose={close} />),
    ],
    [
      takesVotes,
      t("other.cancel"),
      () => openDialog((close) => <CancelBallotDialog ballot={ballot!} onClose={close} />),
    ],
    [
      isOpen || roundTable.state === "SCHEDULED",
      t("delegations.allHere"),
      () => openDialog((close) => <AllPresentDialog onClose={close} />),
    ],
    ...useJoiningSteps(roundTable, isOver, takesVotes),
    [true, t("other.hall"), () => openDialog((close) => <HallScreenDialog roundTable={roundTable} onClose={close} />)],
    [true, t("shortcuts.title"), () => openDialog((close) => <ShortcutsDialog onClose={close} />)],
    [
      isFree || roundTable.state === "SUSPENDED",
      t("steps.closeSitting"),
      () => openDialog((close) => <CloseSittingDialog roundTable={roundTable} onClose={close} />),
    ],
  ];
  return <StepsMenu steps={steps} problem={simple.problem ?? finish.problem} />;
}

/** The steps of a chair who is also the secretariat. */
function useJoiningSteps({ conference }: RoundTable, isOver: boolean, takesVotes: boolean): OtherStep[] {
  const openDialog = useDialogs();
  const [, navigate] = useLocation();
  if (useJoining() === null) return [];
  return [
    [!isOver, `${t("desk.joining")} …`, () => openDialog((close) => <JoiningDialog onClose={close} />)],
    [!takesVotes, t("other.files"), () => navigate(`/conference/${conference.id}/files`)],
  ];
}

/** The step that starts the drafting screens, or returns to them. */
function useGoingThrough(text: TextDetails | null): OtherStep {
  const { roundTable, draftedId, chooseText } = useRoundTable();
  const focus = useAction(FacilitatorFocusParagraphDocument);
  const report = useReportChange();
  const run = async (): Promise<void> => {
    if (roundTable.focus?.recommendationId === text!.id) return chooseText(null);
    const outcome = await focus.run({ input: { recommendationId: text!.id, paragraphId: null } });
    if (outcome?.kind === "done") chooseText(null);
    else if (outcome) report(outcome.message, null);
  };
  const isOpen = text?.state === "PROPOSED" || text?.state === "UNDER_CONSIDERATION";
  return [isOpen && !draftedId, t("other.goThrough"), run];
}

/** What staff who do not preside can do. */
export function RapporteurSteps({ text }: Pick<OtherStepsProps, "text">) {
  const steps = useWritingSteps(text);
  return steps.some(([isPossible]) => isPossible) ? <StepsMenu steps={steps} problem={null} /> : <div />;
}

function stepsOnText(
  roundTable: RoundTable,
  text: TextDetails,
  openDialog: ReturnType<typeof useDialogs>,
): OtherStep[] {
  return [
    [
      text.amendments.length > 0,
      t("other.voteOn"),
      () => openDialog((close) => <ChooseQuestionDialog text={text} onClose={close} />),
    ],
    [
      mayAskForConsensus(roundTable, text),
      t("other.consensus"),
      () => openDialog((close) => <OpenBallotDialog text={text} amendmentId={null} mode="CONSENSUS" onClose={close} />),
    ],
    [
      text.state === "PROPOSED" || text.state === "UNDER_CONSIDERATION",
      t("other.motion"),
      () => openDialog((close) => <MotionDialog text={text} onClose={close} />),
    ],
    [
      (text.state === "PROPOSED" || text.state === "UNDER_CONSIDERATION") &&
        !text.copyFor &&
        text.draftingGroups.every(({ returnedAt }) => returnedAt),
      t("other.draftingGroup"),
      () => openDialog((close) => <FormGroupDialog textId={text.id} onClose={close} />),
    ],
  ];
}

function StepsMenu({ steps, problem }: { readonly steps: readonly OtherStep[]; readonly problem: string | null }) {
  const { reloadDrafts } = useRoundTable();
  return (
    <div className="other-steps">
      <Menu label={t("other.title")} onOpen={reloadDrafts}>
        {steps
          .filter(([isPossible]) => isPossible)
          .map(([, label, run], index, all) => (
            <button
              key={all.findIndex((one) => one[1] === label) === index ? label : index}
              type="button"
              className="button is-plain"
              onClick={() => void run()}
            >
              {label}
            </button>
          ))}
      </Menu>
      <Problem message={problem} />
    </div>
  );
}

/** Returns whether the chair can propose to adopt the text without a vote. */
function mayAskForConsensus({ conference, kind }: RoundTable, text: TextDetails | null): boolean {
  const rules = conference.ruleSet.bodies.find((one) => one.kind === kind);
  const isUndecided = text?.state === "PROPOSED" || text?.state === "UNDER_CONSIDERATION";
  return isUndecided && rules !== undefined && rules.modes.includes("CONSENSUS");
}

/** Steps that need no question, because they can be undone. */
function useSimpleSteps(roundTable: RoundTable) {
  const chair = useAction(FacilitatorTakeChairDocument);
  const defer = useAction(FacilitatorDeferAgendaItemDocument);
  const reopen = useAction(FacilitatorReopenAgendaItemDocument);
  const show = useAction(FacilitatorShowPriorityTableDocument);
  const report = useReportChange();
  const input = { roundTableId: roundTable.id };
  return {
    takeChair: () => chair.run({ input }),
    defer: async (agendaItemId: string, number: number): Promise<void> => {
      if ((await defer.run({ input: { agendaItemId } }))?.kind === "done")
        report(t("other.deferred", { number }), () => reopen.run({ input: { agendaItemId } }));
    },
    showPriorities: (agendaItemId: string, isShown: boolean) => show.run({ input: { agendaItemId, isShown } }),
    problem: show.problem ?? chair.problem ?? defer.problem,
  };
}

/** Works without the board. So it does not know whether a ranking is open, whose close cannot be undone, and always asks. */
function EndBreakoutDialog({ breakoutId, onClose }: { readonly breakoutId: string; readonly onClose: () => void }) {
  const close = useAction(FacilitatorCloseBreakoutDocument);
  const run = async (): Promise<void> => {
    if ((await close.run({ input: { breakoutId } }))?.kind === "done") onClose();
  };
  return (
    <Dialog
      title={t("endBreakout.title")}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="button" className="button is-main" disabled={close.isBusy} onClick={() => void run()}>
            {t("endBreakout.title")}
          </button>
        </>
      }
    >
      <p>{t("endBreakout.explanation")}</p>
      <Problem message={close.problem} />
    </Dialog>
  );
}
