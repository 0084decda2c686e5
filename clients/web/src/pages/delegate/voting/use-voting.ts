import { useSyncExternalStore } from "react";
import { useApp, useFeedState } from "../../../parts/app-context.js";
import { isSubmitting, type VoteTarget, voteSenderOf, type VotingFormState } from "./vote-sender.js";

export interface Voting {
  readonly form: VotingFormState;
  readonly choose: (draft: string) => void;
  readonly change: (isChanging: boolean) => void;
  readonly send: () => void;
  readonly retry: () => void;
}

/** Returns the state of the voting form for one ballot, and its actions. */
export function useVoting(target: VoteTarget): Voting {
  const { session, api } = useApp();
  const { phase, ended } = useFeedState();
  const sender = voteSenderOf(session);
  const state = useSyncExternalStore(sender.subscribe, () => sender.formOf(target.ballotId));
  // When the delegation is called again, the result of the last call no longer matters.
  const isOfEarlierCall = state.calls < target.calls && !isSubmitting(state);
  // A vote that did not arrive can be recorded later: said aloud, or sent by a colleague.
  const isMadeUpFor = target.isChange && !state.isChanging && asksToSendAgain(state);
  const form = isOfEarlierCall || isMadeUpFor ? { ...state, submission: null } : state;
  const isReachable = navigator.onLine && phase !== "behind" && ended === null;
  return {
    form,
    choose: (draft) => sender.choose(target.ballotId, draft),
    change: (isChanging) => sender.change(target.ballotId, isChanging),
    send: () => void sender.send(api, target, isReachable),
    retry: () => void sender.retry(target.ballotId),
  };
}

const asksToSendAgain = ({ submission }: VotingFormState): boolean =>
  submission?.kind === "refused"
    ? submission.rejection.code === "NOT_PRESENT"
    : submission?.kind === "notSent" || submission?.kind === "lost";
