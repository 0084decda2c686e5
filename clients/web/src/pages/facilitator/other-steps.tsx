import { useId } from "react";
import { useLocation } from "wouter";
import {
  FacilitatorCloseBreakoutDocument,
  FacilitatorDeferAgendaItemDocument,
  FacilitatorReopenAgendaItemDocument,
  FacilitatorShowPriorityTableDocument,
  FacilitatorTakeChairDocument,
} from "../../api/generated/facilitator-actions.js";
import type { OtherStepsProps } from "../../features/chair/page-parts.js";
import { possibleSteps } from "../../features/chair/possible-steps.js";
import { type Item, type RoundTable, useRoundTable } from "../../features/chair/round-table-context.js";
import { currentItem } from "../../features/chair/shown.js";
import type { OtherStep, TextDetails } from "../../features/chair/types.js";
import { useReportChange } from "../../features/chair/undo.js";
import { useJoining } from "../../features/joining/use-joining.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { Dialog } from "../../parts/dialog.js";
import { Menu } from "../../parts/menu.js";
import { Problem } from "../../parts/problem.js";
import { ReadInDialog } from "./ballot/read-ins.js";
import { ShortcutsDialog, useShortcuts } from "./shortcuts.js";
import { useGoingThrough } from "./use-going-through.js";
import { useNextItem } from "./meeting/use-next-item.js";
import { useOpening } from "../../features/chair/use-opening.js";
import { useWritingSteps } from "./use-writing-steps.js";
import { AskForIdeasDialog } from "../../features/breakout/ask-dialog.js";
import { CancelBallotDialog, SuspendDialog, EndTodayDialog, CloseSittingDialog } from "./meeting/sitting-dialogs.js";
import { ChooseItemDialog } from "./choose-item-dialog.js";
import { MotionDialog } from "./ballot/motion-dialog.js";
import { FormGroupDialog } from "../../features/drafting-group/form-dialog.js";
import { AllPresentDialog } from "./all-present-dialog.js";
import { HallScreenDialog } from "./meeting/hall-screen-dialog.js";
import { JoiningDialog } from "./people/joining.js";
import { OpenBallotDialog } from "./ballot/open-ballot-dialog.js";
import { withErrorBoundary } from "../../parts/error-boundary.js";

type Possible = ReturnType<typeof possibleSteps>;
type Groups = Partial<Record<"now" | "text" | "agenda" | "sitting", readonly OtherStep[]>>;

/** What the chair can do beside the next step. Steps that concern one amendment or paragraph stand on its row. */
export const OtherSteps = withErrorBoundary(function OtherSteps({
  roundTable,
  ballot,
  text,
  first,
  ofBoard,
}: OtherStepsProps) {
  const opening = useOpening();
  const simple = useSimpleSteps(roundTable);
  const finish = useNextItem(roundTable);
  useShortcuts();
  const may = possibleSteps(roundTable, ballot, text);
  const item = currentItem(roundTable)!;
  const number = item?.position ?? 0;
  const groups: Groups = {
    now: [
      ...first,
      ...(ofBoard ?? []),
      [may.endBreakout && !ofBoard, `${t("endBreakout.title")} …`, opening(EndBreakoutDialog, { item })],
      [may.askForIdeas, t("other.askForIdeas"), opening(AskForIdeasDialog, { item })],
      [
        may.showPriorities,
        t(item?.showsPriorityTable ? "steps.hidePriorities" : "other.showPriorities"),
        () => simple.showPriorities(item.id, !item.showsPriorityTable),
      ],
      [may.noteVote, t("readIn.note"), opening(ReadInDialog, { ballot: ballot! })],
      [may.cancelVote, t("other.cancel"), opening(CancelBallotDialog, { ballot: ballot! })],
    ],
    text: [...useStepsOnText(may, text), ...useWritingSteps(text)],
    agenda: [
      [may.chooseItem, t("other.item"), opening(ChooseItemDialog, { roundTable })],
      [may.endItem, t("steps.finishItem", { number }), finish.run],
      [may.endItem, t("other.defer", { number }), () => simple.defer(item.id, number)],
    ],
    sitting: [[may.takeChair, t("steps.takeChair"), simple.takeChair], ...useStepsOnSitting(may, roundTable)],
  };
  return <StepsMenu groups={groups} problem={simple.problem ?? finish.problem} />;
});

/** What staff who do not preside can do. */
export const RapporteurSteps = withErrorBoundary(function RapporteurSteps({ text }: Pick<OtherStepsProps, "text">) {
  const steps = useWritingSteps(text);
  return steps.some(([isPossible]) => isPossible) ? <StepsMenu groups={{ text: steps }} problem={null} /> : <div />;
});

function useStepsOnText(may: Possible, text: TextDetails | null): OtherStep[] {
  const { draftedId } = useRoundTable();
  const opening = useOpening();
  const goThrough = useGoingThrough();
  if (!text) return [];
  const consensus = { text, amendmentId: null, mode: "CONSENSUS" } as const;
  return [
    [may.goThrough && !draftedId, t("other.goThrough"), () => goThrough(text.id)],
    [may.consensus, t("other.consensus"), opening(OpenBallotDialog, consensus)],
    [may.motion, t("other.motion"), opening(MotionDialog, { text })],
    [may.formGroup, t("other.draftingGroup"), opening(FormGroupDialog, { textId: text.id })],
  ];
}

function useStepsOnSitting(may: Possible, roundTable: RoundTable): OtherStep[] {
  const opening = useOpening();
  const [, navigate] = useLocation();
  const { state, conference } = roundTable;
  // A chair who also admits people has no page of the secretariat at hand.
  const admits = useJoining() !== null;
  return [
    [may.allPresent, t("delegations.allHere"), opening(AllPresentDialog, {})],
    [admits && state !== "CLOSED" && state !== "CANCELLED", `${t("desk.joining")} …`, opening(JoiningDialog, {})],
    [admits && !may.cancelVote, t("other.files"), () => navigate(`/conference/${conference.id}/files`)],
    [true, t("other.hall"), opening(HallScreenDialog, { roundTable })],
    [conference.workingLanguages.length > 1, t("other.desk"), () => navigate(`/desk/${roundTable.id}`)],
    [true, t("shortcuts.title"), opening(ShortcutsDialog, {})],
    [may.endSitting, t("other.suspend"), opening(SuspendDialog, { roundTable })],
    [may.endSitting, t("endToday.open"), opening(EndTodayDialog, { roundTable })],
    [may.endSitting, t("steps.closeSitting"), opening(CloseSittingDialog, { roundTable })],
  ];
}

function StepsMenu({ groups, problem }: { readonly groups: Groups; readonly problem: string | null }) {
  const { reloadDrafts } = useRoundTable();
  return (
    <div className="other-steps">
      <Menu label={t("other.title")} onOpen={reloadDrafts}>
        {Object.entries(groups).map(([name, steps]) => (
          <Group key={name} name={name as keyof Groups} steps={steps.filter(([isPossible]) => isPossible)} />
        ))}
      </Menu>
      <Problem message={problem} />
    </div>
  );
}

function Group({ name, steps }: { readonly name: keyof Groups; readonly steps: readonly OtherStep[] }) {
  const heading = useId();
  if (steps.length === 0) return null;
  return (
    <div role="group" aria-labelledby={heading}>
      <p id={heading} className="small quiet">
        {t(`other.group.${name}`)}
      </p>
      {steps.map(([, label, run], index) => (
        <button
          key={steps.findIndex((one) => one[1] === label) === index ? label : index}
          type="button"
          className="button is-plain"
          onClick={() => void run()}
        >
          {label}
        </button>
      ))}
    </div>
  );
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
function EndBreakoutDialog({ item, onClose }: { readonly item: Item; readonly onClose: () => void }) {
  const close = useAction(FacilitatorCloseBreakoutDocument);
  const run = async (): Promise<void> => {
    if ((await close.run({ input: { breakoutId: item.breakout!.id } }))?.kind === "done") onClose();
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
