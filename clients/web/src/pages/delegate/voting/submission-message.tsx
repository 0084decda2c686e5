import { CheckInButton } from "../../../features/delegation/check-in-button.js";
import { useApp, useFeed, useTimes } from "../../../parts/app-context.js";
import { errorMessage } from "../../../parts/forms/action.js";
import type { ConferenceTimes } from "../../../messages/formats.js";
import { isKey, t } from "../../../messages/messages.js";
import type { Submission, VoteRejection, VotingFormState } from "./vote-sender.js";

/** Returns the message for a rejected vote: a special one for voting if it exists, else the general one. */
function rejectionMessage(rejection: VoteRejection, times: ConferenceTimes): string {
  const key = `delegate.refused.${rejection.code}`;
  const { closedAt } = rejection;
  return isKey(key) && rejection["reason"] !== "HEAD_VOTED"
    ? t(key, typeof closedAt === "string" ? { at: times.clock(closedAt) } : {})
    : errorMessage(rejection.code, rejection, times, rejection.message);
}

/** Returns the message for the state of a submission, in the current language. */
export function submissionMessage(
  submission: Submission,
  times: ConferenceTimes,
  serverTimeOf: (ticks: number) => number,
): string {
  switch (submission.kind) {
    case "sending":
      return t(`delegate.vote.sending.${submission.delay}`);
    case "refused":
      return t("delegate.vote.notRecorded", { reason: rejectionMessage(submission.rejection, times) });
    case "lost":
      return t("delegate.vote.lost", { at: times.clock(serverTimeOf(submission.checkedAt)) });
    case "asking":
    case "notSent":
    case "differs":
      return t(`delegate.vote.${submission.kind}`);
  }
}

interface SubmissionMessageProps {
  readonly form: VotingFormState;
  readonly retry: () => void;
  /** Shown before a choice is made. */
  readonly hint?: string;
}

/** Shows "Not sent yet" after a choice was made, and then the state of the submission. */
export function SubmissionMessage({ form, retry, hint }: SubmissionMessageProps) {
  const { clock } = useApp();
  const { roundTableId } = useFeed();
  const times = useTimes();
  const { submission, draft } = form;
  // The place for the message is always there, so that the buttons do not move.
  if (!submission) return <p className="press quiet">{draft === null ? hint : t("delegate.vote.notSentYet")}</p>;
  const isBad = submission.kind !== "sending" && submission.kind !== "asking";
  return (
    <div className={isBad ? "press notice is-wrong" : "press notice"} data-press={submission.kind}>
      <p>{submissionMessage(submission, times, (ticks) => clock.now() - (performance.now() - ticks))}</p>
      {submission.kind === "refused" && submission.rejection.code === "NOT_PRESENT" && (
        <CheckInButton roundTableId={roundTableId} />
      )}
      {submission.kind === "sending" && submission.delay === "long" && (
        <button type="button" className="button is-small" onClick={retry}>
          {t("page.tryAgain")}
        </button>
      )}
    </div>
  );
}
