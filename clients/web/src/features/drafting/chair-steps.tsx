import { use, useState } from "react";
import { t } from "../../messages/messages.js";
import { useDialogs } from "../../parts/dialog.js";
import { Icon } from "../../parts/icon.js";
import { OpenPollContext } from "../chair/open-poll.js";
import type { WithPageParts } from "../chair/page-parts.js";
import { obstacleToBallot } from "../chair/questions.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { openAmendments, useText } from "../chair/text-query.js";
import type { OtherStep, TextDetails } from "../chair/types.js";
import { LastChange } from "../chair/undo.js";
import type { Desk } from "./chair-context.js";
import { type DraftingStep, draftingStep, isInterrupted, obstacleToDrafting, PLACES } from "./drafting-step.js";
import { nameOfChange, numberIn } from "./labels.js";
import { useChairActions } from "./use-chair-actions.js";
import { ReturnDialog } from "../drafting-group/return-dialog.js";
import { Unreadable } from "../translation/unreadable.js";
import { ProposalWarning } from "../amendments/waiting-proposals.js";
import { proposalsAt } from "../amendments/proposals-at.js";

interface DraftingStepsProps extends WithPageParts {
  readonly id: string;
  /** Null while the brackets load. The other steps work without them. */
  readonly desk: Desk | null;
}

/** The bar at the bottom, with the steps that lead through the paragraphs. */
export function DraftingSteps({ id, desk, page }: DraftingStepsProps) {
  const { roundTable, mayPreside } = useRoundTable();
  const { text } = useText(mayPreside ? id : null);
  const first = useOtherSteps(id, desk);
  const hasOpenPoll = use(OpenPollContext);
  const focus = desk?.outline.focus;
  if (!mayPreside || isInterrupted(roundTable, hasOpenPoll)) return <page.Steps roundTable={roundTable} />;
  return (
    <footer className="steps" aria-label={t("steps.title")}>
      {focus && <ProposalWarning count={proposalsAt(desk.outline.text, focus.id).length} before="agreeing" />}
      {focus && (
        <Unreadable subjectIds={[id, ...focus.changes.map(({ amendment }) => amendment.id)]} paragraphId={focus.id} />
      )}
      <page.OtherSteps roundTable={roundTable} ballot={null} text={text} first={first} ofBoard={undefined} />
      <ol className="track">{desk && <Track desk={desk} text={text} page={page} />}</ol>
      <LastChange />
    </footer>
  );
}

interface TrackProps extends WithPageParts {
  readonly desk: Desk;
  /** What the dialog of a ballot needs. */
  readonly text: TextDetails | null;
}

function Track({ desk, text, page }: TrackProps) {
  const actions = useChairActions();
  const openDialog = useDialogs();
  const { roundTable } = useRoundTable();
  const [isBusy, setBusy] = useState(false);
  const { focus } = desk.outline;
  const step = draftingStep(desk.outline);
  const place = PLACES[step.kind];
  const amendmentId = "change" in step ? step.change.amendment.id : null;
  const amendment = text?.amendments.find(({ id }) => id === amendmentId);
  // The dialog of a ballot must begin with the version that is on the screen.
  const isLoaded = text?.currentVersion.number === desk.outline.text.currentVersion.number;
  const isLoading = step.kind === "vote" ? !amendment || !isLoaded : step.kind === "voteOnText" && !isLoaded;
  // A drafting group need not adopt its copy.
  const givesBack = step.kind === "voteOnText" && !!text?.copyFor;
  const run = async (): Promise<void> => {
    setBusy(true);
    if (step.kind === "agree") await actions.agree(desk, step.change);
    else if (step.kind === "mark") await actions.mark(desk, step.passage, true);
    else if (step.kind === "takeUp") await actions.takeUp(desk, step.passage);
    else if (givesBack)
      openDialog((close) => <ReturnDialog textId={text.id} label={t("drafting.giveBack")} onClose={close} />);
    else openDialog((close) => <page.VoteDialog text={text!} amendmentId={amendmentId} onClose={close} />);
    setBusy(false);
  };
  const number = focus ? numberIn(focus) : "";
  const obstacle = obstacleToDrafting(step, roundTable, text);
  return [1, 2, 3].map((one) => (
    <li key={one} data-now={one === place || undefined}>
      {one === place && obstacle && <page.Obstacle obstacle={obstacle} text={text} />}
      {one === place && !obstacle && (
        <page.StepButton
          key={`${step.kind} ${amendmentId}`}
          label={givesBack ? `${t("drafting.giveBack")} …` : labelOf(step, (amendment?.contradictions.length ?? 0) > 0)}
          isBusy={isBusy || isLoading}
          onPress={() => void run()}
        />
      )}
      {one === place && step.kind === "takeUp" && !focus && text && <VoteAtOnce text={text} page={page} />}
      {one === 1 && place > 1 && (
        <>
          <Icon name="check" /> {t("drafting.isTakenUp", { number })}
        </>
      )}
      {one === 3 && amendmentId && <span className="later">{t("drafting.step.mark", { number })}</span>}
    </li>
  ));
}

/** A text that nobody wants to change need not be read paragraph by paragraph. */
function VoteAtOnce({ text, page }: WithPageParts & { readonly text: TextDetails }) {
  const openDialog = useDialogs();
  const { roundTable } = useRoundTable();
  if (text.copyFor || openAmendments(text).length > 0 || obstacleToBallot(roundTable, text, "TEXT")) return null;
  const vote = (): void => openDialog((close) => <page.VoteDialog text={text} amendmentId={null} onClose={close} />);
  return <page.StepButton isPlain label={t("drafting.voteAtOnce")} onPress={vote} />;
}

function labelOf(step: DraftingStep, isContradicted: boolean): string {
  if ("passage" in step) return t(`drafting.step.${step.kind}`, { number: numberIn(step.passage) });
  if (!("change" in step)) return t("steps.voteOnText");
  const kind = step.kind === "vote" && isContradicted ? "decide" : step.kind;
  return t(`drafting.step.${kind}`, { change: nameOfChange(step.change) });
}

/** With these, the chair undoes an agreement later, or leaves. */
function useOtherSteps(id: string, desk: Desk | null): readonly OtherStep[] {
  const { undoAgreement, leave } = useChairActions();
  const undoable = desk?.outline.text.undoableAgreement;
  return [
    [Boolean(undoable), t("drafting.undoAgreement"), () => undoAgreement(desk!, undoable!.id)],
    [true, t("drafting.leave"), () => leave(id, desk?.outline.focus?.id ?? null)],
  ];
}
