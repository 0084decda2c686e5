import { FacilitatorCancelBallotDocument } from "../../../api/generated/facilitator-actions.js";
import { action, type ChairAction, unless, useNeeds } from "../../../features/chair/actions.js";
import { possibleSteps } from "../../../features/chair/possible-steps.js";
import { useProgress } from "../../../features/chair/progress.js";
import { obstacleToBallot, questionOn } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { Ballot } from "../../../features/chair/types.js";
import { useReportChange } from "../../../features/chair/undo.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import type { Closable } from "../../../parts/forms/form-dialog.js";
import { ForwardDialog } from "../../../parts/round-table/forward-dialog.js";
import { ReasonDialog } from "../../../parts/forms/reason-dialog.js";
import { openAmendments } from "../../../parts/text/voting-order.js";
import { useReviseAgain } from "./disagreement.js";
import { MotionDialog } from "./motion-dialog.js";
import { OpenBallotDialog } from "./open-ballot-dialog.js";
import { ReadInDialog } from "./read-ins.js";

/** What can be done with the open ballot, and the other ways to decide on the text. */
export function useVoteActions(): ChairAction[] {
  const { roundTable, textId } = useRoundTable();
  const { ballot, text: current } = useProgress();
  const needs = useNeeds();
  const opening = useOpening();
  const text = current?.id === textId ? current : null;
  const may = possibleSteps(roundTable, ballot, text);
  const voting = needs.chair ?? unless(may.cancelVote, "noVote");
  const leads = needs.chair ?? needs.free ?? needs.item ?? unless(textId, "noText");
  const undecided = leads ?? unless(text && questionOn(text), "decided");
  const motion = undecided ?? obstacleToBallot(roundTable, text!, "MOTION") ?? unless(may.motion, "votedOn");
  const whole =
    undecided ??
    unless(openAmendments(text!).length === 0, "openChanges") ??
    obstacleToBallot(roundTable, text!, "TEXT");
  const subject = { text: text!, amendmentId: null };
  const forward =
    needs.chair ??
    needs.free ??
    unless(text?.state === "ADOPTED", "notAdopted") ??
    unless(text!.forwardingTargets?.length, "noTarget");
  return [
    action("spokenVote", voting ?? unless(may.noteVote, "notByName"), opening(ReadInDialog, { ballot: ballot! })),
    action("cancelVote", voting, opening(CancelBallotDialog, { ballot: ballot! })),
    action("voteOnText", whole, opening(OpenBallotDialog, subject)),
    action(
      "consensus",
      whole ?? motion ?? unless(may.consensus, "rules"),
      opening(OpenBallotDialog, { ...subject, mode: "CONSENSUS" as const }),
    ),
    action("setAside", motion, opening(MotionDialog, { text: text! })),
    action("voteOnParts", motion, opening(MotionDialog, { text: text!, paragraphIds: [] })),
    useReviseAgain(text),
    ...(roundTable.kind === "REGIONAL" ? [action("forward", forward, opening(ForwardDialog, { text: text! }))] : []),
  ];
}

export function CancelBallotDialog({ ballot, onClose }: Closable & { readonly ballot: Ballot }) {
  const cancel = useAction(FacilitatorCancelBallotDocument);
  const report = useReportChange();
  const run = async (reason: string): Promise<boolean> => {
    if ((await cancel.run({ input: { ballotId: ballot.id, reason } }))?.kind !== "done") return false;
    report(t("cancel.done"), null);
    return true;
  };
  return (
    <ReasonDialog
      draft={`cancel ${ballot.id}`}
      title={t("cancel.title")}
      explanation={t("cancel.explanation")}
      action={t("cancel.send")}
      problem={cancel.problem}
      onClose={onClose}
      onConfirm={run}
    />
  );
}
