import { use } from "react";
import { FacilitatorRuleOnAmendmentDocument } from "../../../api/generated/facilitator-actions.js";
import { action, type ChairAction, unless, useNeeds } from "../../../features/chair/actions.js";
import { NotAdmissibleDialog } from "../../../features/chair/not-admissible-dialog.js";
import { useProgress } from "../../../features/chair/progress.js";
import { ballotToRepeat, obstacleToBallot } from "../../../features/chair/questions.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useAct } from "../../../features/chair/use-act.js";
import { openingWith, useDialogsOn, useOpening } from "../../../features/chair/use-opening.js";
import { ProposerDialog, WordingDialog } from "../../../features/corrections/lazy-dialogs.js";
import { WithdrawDialog } from "../../../features/corrections/withdraw-dialog.js";
import { DeskContext } from "../../../features/drafting/chair-context.js";
import { mayAgree, obstacleToDrafting } from "../../../features/drafting/drafting-step.js";
import { PositionDialog } from "../../../features/drafting/position-dialog.js";
import { useChairActions } from "../../../features/drafting/use-chair-actions.js";
import { isOpen } from "../../../parts/text/voting-order.js";
import { VoteDialog } from "../ballot/vote-dialog.js";
import { ChangeDetailsDialog } from "./change-details.js";
import { useChangeable } from "./text-actions.js";

/** Returns a function that gives what can be done with an amendment to the shown text. */
export function useChangeActions(): (id: string | undefined) => ChairAction[] {
  const { roundTable, textId, isVoting } = useRoundTable();
  const text = useProgress().shownText;
  const desk = use(DeskContext);
  const needs = useNeeds();
  const opening = useOpening();
  const openingOnDesk = openingWith(useDialogsOn(DeskContext));
  const deciding = useDecidingActions();
  const { act } = useAct();
  return (id = "") => {
    const amendment = desk?.outline.amendments.get(id) ?? text?.amendments.find((candidate) => candidate.id === id);
    const open =
      unless(roundTable.state === "OPEN" && !isVoting, needs.free) ??
      unless(amendment && isOpen(amendment), "noChange");
    const hasWords = amendment?.kind === "ADD" || amendment?.kind === "REPLACE";
    const props = { id, textId: textId! };
    const paragraphId = desk?.outline.focus?.id ?? "";
    return [
      ...deciding(id),
      action(
        "notePosition",
        open ?? unless(paragraphId, "notOnScreens"),
        openingOnDesk(PositionDialog, { paragraphId, firstId: id }),
      ),
      desk
        ? action("changeDetails", open, openingOnDesk(ChangeDetailsDialog, { id }))
        : // A vote also rules that it is admissible. Without a vote, the sponsors can accept it only after this ruling.
          action("allowChange", needs.chair ?? open ?? unless(amendment!.state === "PROPOSED", "allowed"), () =>
            act(FacilitatorRuleOnAmendmentDocument, { input: { amendmentId: id, isInOrder: true } }),
          ),
      action(
        "correctChange",
        open ?? unless(amendment!.canBeCorrected && hasWords, "fixedChange"),
        opening(WordingDialog, props),
      ),
      action(
        "changeProposer",
        open ?? unless(amendment!.canChangeProposer, "fixedChange"),
        opening(ProposerDialog, props),
      ),
      action("withdrawChange", open, opening(WithdrawDialog, { amendment: amendment!, isStaff: true })),
      action("ruleOut", needs.chair ?? open, opening(NotAdmissibleDialog, { amendment: amendment! })),
    ];
  };
}

/** With these, the chair decides the changes in another order than the filled button does, or agrees one that the room accepts aloud. */
function useDecidingActions(): (id: string) => ChairAction[] {
  const { roundTable } = useRoundTable();
  const { shownText: text, situation } = useProgress();
  const desk = use(DeskContext);
  const needs = useNeeds();
  const changeable = useChangeable();
  const opening = useOpening();
  const { agree } = useChairActions();
  const isCovered = desk && (situation.hasPoll || situation.hasStrawPoll || situation.showsPriorities);
  const leads = needs.chair ?? needs.free ?? needs.item ?? changeable ?? unless(!isCovered, "covered");
  return (id) => {
    const change = desk?.outline.focus?.changes.find(({ amendments }) => amendments.some((same) => same.id === id));
    const amendment = text?.amendments.find((candidate) => candidate.id === id);
    const isAgain = amendment?.state === "REJECTED" && ballotToRepeat(text!, id)?.allowsAnotherRound;
    const open = leads ?? unless(amendment && (isOpen(amendment) || isAgain), "noChange");
    const agreeable = open ?? unless(change, "notOnScreens") ?? unless(mayAgree(change!), "needsVote");
    const vote = opening(VoteDialog, { text: text!, amendmentId: id });
    return [
      action("agreeChange", agreeable ?? obstacleToDrafting({ kind: "agree" }, roundTable, text), () =>
        agree(desk!, change!),
      ),
      amendment?.contradictions.length && isOpen(amendment)
        ? action("decideChange", needs.chair ?? needs.free, vote)
        : action(
            isAgain ? "voteAgain" : "voteOnChange",
            open ?? obstacleToBallot(roundTable, text!, "AMENDMENT"),
            vote,
          ),
    ];
  };
}
