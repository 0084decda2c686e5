import {
  FacilitatorCallNextDelegationDocument,
  FacilitatorCloseBallotDocument,
  FacilitatorDeclareDecisionDocument,
} from "../../../api/generated/facilitator-actions.js";
import { NextButton } from "../../../features/chair/next-button.js";
import type { BallotStep } from "../../../features/chair/next-step.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { Ballot, Seat } from "../../../features/chair/types.js";
import { useAct } from "../../../features/chair/use-act.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { EndChoiceStep } from "../../../features/twins/end-choice-step.js";
import { t } from "../../../messages/messages.js";
import { useSecondsUntil } from "../../../parts/time/countdown.js";
import { nameOf } from "../../../parts/names.js";
import { presentWithoutVote } from "./ballot-panel.js";
import { CloseVoteDialog } from "./close-vote-dialog.js";
import { pendingReadIns } from "./read-ins.js";
import { rollCallState } from "./roll-call.js";

/** The filled button from the opening of a ballot to its announcement. */
export function BallotButton({ step }: { readonly step: BallotStep }) {
  const ballot = useProgress().ballot!;
  const { seats, goTo, draftId } = useRoundTable();
  const { act } = useAct();
  const ask = useOpening()(CloseVoteDialog, { opened: ballot });
  const seconds = useSecondsUntil(step === "countdown" ? ballot.closesAt : null) ?? 0;
  const input = { ballotId: ballot.id };
  switch (step) {
    case "countdown":
      return <NextButton label={t("steps.closingIn", { seconds })} />;
    case "adoptByConsensus":
      return (
        <NextButton label={t(ballot.motion ? "steps.decideByConsensus" : "steps.adoptByConsensus")} onPress={ask} />
      );
    case "closeVote":
      if (ballot.amendment?.mergeDifference && haveAllVoted(ballot, seats)) return <EndChoiceStep ballot={ballot} />;
      return (
        <NextButton
          label={t("close.now")}
          onPress={haveAllVoted(ballot, seats) ? () => act(FacilitatorCloseBallotDocument, { input }) : ask}
        />
      );
    case "callNext": {
      const { next, unmarked } = rollCallState(ballot, seats);
      const label = next
        ? t("rollCall.next", { name: nameOf(next.delegation) })
        : t("rollCall.finish", { count: unmarked });
      const lastCall = ballot.calledDelegations.at(-1)?.number ?? 0;
      return (
        <NextButton
          label={label}
          onPress={() =>
            act(FacilitatorCallNextDelegationDocument, { input: { ...input, lastCall, delegationId: null } })
          }
        />
      );
    }
    case "announce": {
      const announce = (): unknown => {
        // The page stays with this text until the chair goes on.
        if (!draftId) goTo({ textId: ballot.recommendation.id }, { replace: true });
        return act(FacilitatorDeclareDecisionDocument, { input });
      };
      return <NextButton label={t("steps.announce")} onPress={announce} />;
    }
  }
}

/** In a secret ballot, only a full turnout shows this, because nobody knows whether those who have voted are still present. */
function haveAllVoted(ballot: Ballot, seats: ReadonlyMap<string, Seat>): boolean {
  const { voted, eligible } = ballot.turnout;
  if (voted === 0 || pendingReadIns(ballot).length > 0) return false;
  const isByName = ballot.mode !== "SECRET" && ballot.eligibleDelegations.every(({ hasVoted }) => hasVoted !== null);
  return voted === eligible || (isByName && presentWithoutVote(ballot, seats).length === 0);
}
