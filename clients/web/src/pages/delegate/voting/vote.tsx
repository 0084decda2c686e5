import { useEffect, useId, useRef } from "react";
import { Mark } from "../../../parts/ballot/mark.js";
import type { VoteChoice } from "../../../api/generated/types.js";
import { absenceSentence, turnoutOf, turnoutSentence } from "../../../parts/ballot/turnout.js";
import { t } from "../../../messages/messages.js";
import { useVoting } from "./use-voting.js";
import { DisclosureRules } from "./disclosure-rules.js";
import {
  type Ballot,
  isItsTurn,
  isTakingVotes,
  mayChangeVote,
  type Viewer,
  voteChangeMessage,
  whyNotVotingNow,
} from "../../../features/delegation/viewer.js";
import { SubmissionMessage } from "./submission-message.js";
import { RecordedVote } from "./recorded-vote.js";
import { isSubmitting } from "./vote-sender.js";

const CHOICES: readonly VoteChoice[] = ["FOR", "AGAINST", "ABSTAIN"];

interface Option {
  readonly value: string;
  readonly choice: VoteChoice;
}

const optionsOf = ({ mode, options }: Ballot): readonly Option[] =>
  mode === "SECRET"
    ? CHOICES.flatMap((choice) => options?.filter((one) => one.choice === choice) ?? []).map(({ id, choice }) => ({
        value: id,
        choice,
      }))
    : CHOICES.map((choice) => ({ value: choice, choice }));

const hasVoted = ({ myVote, hasVoted: inTheBox }: Ballot): boolean => myVote !== null || inTheBox === true;

/**
 * The voting form. It takes two steps: choose, then press a button that repeats the choice. The recorded vote replaces
 * the form.
 */
export function Vote({ ballot, viewer }: { readonly ballot: Ballot; readonly viewer: Viewer }) {
  const isVoted = hasVoted(ballot);
  const calls = ballot.calledDelegations.filter(({ delegation }) => delegation.id === viewer.delegation.id).length;
  const replaced = ballot.myVote?.choice ?? null;
  const voting = useVoting({ ballotId: ballot.id, mode: ballot.mode, isChange: isVoted, replaced, calls });
  const { form } = voting;
  useFocusKept(isVoted && !form.isChanging, isSubmitting(form));
  if (!isTakingVotes(ballot)) return form.submission && <SubmissionMessage form={form} retry={voting.retry} />;
  const why = whyNotVotingNow(viewer, ballot);
  // In a roll-call vote, the turn can end while the user is choosing.
  const isTurn = isItsTurn(ballot, viewer.delegation.id) || isSubmitting(form);
  if (isVoted && !(form.isChanging && isTurn))
    return (
      <>
        <RecordedVote ballot={ballot} />
        {form.submission && <SubmissionMessage form={form} retry={voting.retry} />}
        {!why && mayChangeVote(viewer, ballot) && (
          <button type="button" className="button is-wide" onClick={() => voting.change(true)}>
            {t("delegate.vote.change")}
          </button>
        )}
        <Turnout ballot={ballot} viewer={viewer} />
        <p className="quiet">{t("delegate.vote.waiting")}</p>
      </>
    );
  if (why && !isSubmitting(form)) return <p className="notice is-warning">{t(why)}</p>;
  if (!isTurn) return <NotCalled calls={calls} />;
  return (
    <>
      {ballot.disclosure && <DisclosureRules {...ballot.disclosure} />}
      <VotingForm ballot={ballot} voting={voting} hint={t(voteChangeMessage(ballot))} />
    </>
  );
}

function Turnout({ ballot, viewer }: { readonly ballot: Ballot; readonly viewer: Viewer }) {
  const turnout = turnoutOf(ballot, viewer.roundTable.seats);
  return (
    <div className="figures">
      <p className="number">{turnoutSentence(turnout)}</p>
      <p className="small quiet">{absenceSentence(turnout)}</p>
      {turnout.isRounded && <p className="small quiet">{t("tally.rounded")}</p>}
    </div>
  );
}

/**
 * The button that sent the vote disappears. This moves the focus to the recorded vote, so that keyboard users keep
 * their place.
 */
function useFocusKept(isRecorded: boolean, isSending: boolean): void {
  const wasSending = useRef(isSending);
  useEffect(() => {
    if (wasSending.current && !isSending && isRecorded && document.activeElement === document.body)
      document.querySelector<HTMLElement>(".recorded-word")?.focus({ preventScroll: true });
    wasSending.current = isSending;
  }, [isRecorded, isSending]);
}

/** A delegation that does not vote is called once more after all others, but not a third time. */
function NotCalled({ calls }: { readonly calls: number }) {
  const message = (["delegate.call.notYet", "delegate.call.passed"] as const)[calls] ?? "delegate.call.over";
  return <p className="notice">{t(message)}</p>;
}

interface VotingFormProps {
  readonly ballot: Ballot;
  readonly voting: ReturnType<typeof useVoting>;
  /** Whether the vote can be changed later. */
  readonly hint: string;
}

function VotingForm({ ballot, voting, hint }: VotingFormProps) {
  const { form } = voting;
  const name = useId();
  const options = optionsOf(ballot);
  const chosen = options.find(({ value }) => value === form.draft);
  const busy = isSubmitting(form);
  if (options.length === 0) return <p className="notice is-warning">{t("refusal.BALLOT_SEAL_FAULTY")}</p>;
  return (
    <form
      className="slip"
      onSubmit={(event) => {
        event.preventDefault();
        voting.send();
      }}
    >
      {ballot.mode === "ROLL_CALL" && <p className="notice is-good">{t("delegate.call.now")}</p>}
      <fieldset disabled={busy}>
        <legend className="unseen">{t("delegate.vote.legend")}</legend>
        {options.map(({ value, choice }) => (
          <label className="choice" key={value} data-mark={choice}>
            <input
              type="radio"
              name={name}
              value={choice}
              checked={value === form.draft}
              onChange={() => voting.choose(value)}
              autoComplete="off"
            />
            <Mark kind={choice} />
            <span>{t(`choice.${choice}`)}</span>
          </label>
        ))}
      </fieldset>
      <div className="slip-send">
        <SubmissionMessage form={form} retry={voting.retry} hint={hint} />
        <button type="submit" className="button is-main is-wide" disabled={!chosen || busy}>
          {busy
            ? t("delegate.vote.sendingButton")
            : chosen
              ? t(form.isChanging ? `delegate.vote.sendChange.${chosen.choice}` : `delegate.vote.send.${chosen.choice}`)
              : t("delegate.vote.choose")}
        </button>
        {form.isChanging && !busy && (
          <button type="button" className="button is-wide" onClick={() => voting.change(false)}>
            {ballot.myVote
              ? t("delegate.vote.keepChoice", { choice: t(`choice.${ballot.myVote.choice}`) })
              : t("delegate.vote.keep")}
          </button>
        )}
      </div>
    </form>
  );
}
