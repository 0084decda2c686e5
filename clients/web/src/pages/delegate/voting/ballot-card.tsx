import { useId } from "react";
import { Countdown, useSecondsUntil } from "../../../parts/time/countdown.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { type Key, t } from "../../../messages/messages.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useDelegationNames } from "../../../parts/round-table/use-delegation-names.js";
import { MeaningOfVotes } from "../../../parts/ballot/meaning-of-votes.js";
import { proposingRegions } from "../../../parts/text/merge-difference.js";
import { changeOf } from "../../../parts/text/change-of.js";
import { AmendmentWords } from "../../../features/translation/amendment-words.js";
import { numberOf } from "../../../parts/text/voting-order.js";
import { Consensus } from "./consensus.js";
import { type Ballot, isTakingVotes, regionalItem, type Viewer } from "../../../features/delegation/viewer.js";
import { takesReservations } from "../../../parts/ballot/reservations.js";
import { RecordedVote } from "./recorded-vote.js";
import { Result } from "./result.js";
import { useShownBallot } from "./use-shown-ballot.js";
import { Vote } from "./vote.js";
import { VotedText } from "./voted-text.js";
import { separatedLines } from "../../../parts/ballot/separated-lines.js";
import { ReservationForm } from "./reservation-form.js";

interface CardProps {
  readonly id: string;
  readonly viewer: Viewer;
  /** The text next to the card. Nobody can vote while it is not that of the ballot. */
  readonly besideId: string | undefined;
  /** Whether a newer ballot stands above it. */
  readonly isBelowOther: boolean;
  /** Its place among several open ballots. */
  readonly place?: { readonly number: number; readonly count: number } | undefined;
  readonly read: (textId: string) => void;
}

/** One ballot: the question, the rules and the form to vote; afterwards the result. */
export function BallotCard({ id, viewer, besideId, isBelowOther, place, read }: CardProps) {
  const { ballot, error, refetch, isOver } = useShownBallot(id);
  const heading = useId();
  return (
    <section
      className="ballot"
      aria-labelledby={place ? `${heading}-place ${heading}` : heading}
      data-id={id}
      data-state={ballot?.state}
    >
      {place && (
        <p id={`${heading}-place`} className="small quiet">
          {t("delegate.ballot.numberOf", place)}
        </p>
      )}
      {ballot && (
        <div className="above">
          <Subject ballot={ballot} viewer={viewer} />
          {isTakingVotes(ballot) && ballot.closesAt && <ClosesIn at={ballot.closesAt} />}
        </div>
      )}
      <h2 id={heading} tabIndex={-1}>
        {ballot ? t(isOver && isBelowOther ? "delegate.now.lastResult" : headingOf(ballot)) : t("page.loading")}
      </h2>
      {!ballot && error && <Loading error={error} retry={refetch} />}
      {ballot && (
        <>
          {ballot.amendment && ballot.amendment.changes.length > 1 && (
            <p className="small">
              {t("delegate.ballot.changes", { changes: changeOf({ changes: ballot.amendment.changes, parent: null }) })}
            </p>
          )}
          {ballot.amendment ? (
            <AmendmentWords amendment={ballot.amendment} className="passage" />
          ) : (
            <p className={ballot.motion ? "passage is-lines" : "passage"} dir="auto">
              {separatedLines(ballot) ?? ballot.recommendation.title}
            </p>
          )}
          {!isOver && !besideId && !ballot.amendment && !ballot.motion && (
            <VotedText
              ballot={ballot}
              isUnread={ballot.mode === "CONSENSUS" || regionalItem(viewer.roundTable) !== undefined}
            />
          )}
          <MeaningOfVotes ballot={ballot} pieces={ballot.amendment?.inLanguage?.pieces} />
          {ballot.motion && <p>{ballot.meaningOfYes}</p>}
          <ReadAndVote ballot={ballot} viewer={viewer} besideId={besideId} read={read} />
        </>
      )}
    </section>
  );
}

/** The question, until the result on a text answers it. That of a motion or a change says what the result is about. */
function headingOf({ motion, amendment, declaredAt }: Ballot): Key {
  if (motion) return `motion.question.${motion.kind}`;
  if (declaredAt && !amendment) return "delegate.ballot.result";
  return amendment ? "delegate.ballot.change" : "delegate.ballot.text";
}

/** The amendment, such as "Amendment A.2, by Angola", and the mode of the ballot unless it is an ordinary vote. */
export function Subject({ ballot, viewer }: { readonly ballot: Ballot; readonly viewer: Viewer }) {
  const proposer = ballot.amendment?.proposedBy;
  const names = useDelegationNames(viewer.roundTable.seats, [proposer?.isChair ? undefined : proposer?.id]);
  return <p>{subjectOf(ballot, names)}</p>;
}

function subjectOf({ amendment, motion, mode }: Ballot, names: ReadonlyMap<string, string>): string {
  if (motion) return `${t(`motion.${motion.kind}`)} · ${enumLabel("mode", mode)}`;
  if (!amendment) return mode === "RECORDED" ? "" : enumLabel("mode", mode);
  const subject = t("ballot.amendment", {
    number: numberOf(amendment),
    name: amendment.proposedBy.isChair
      ? (proposingRegions(amendment) ?? t("name.chair"))
      : (names.get(amendment.proposedBy.id) ?? "?"),
  });
  return mode === "RECORDED" ? subject : `${enumLabel("mode", mode)} · ${subject}`;
}

function ReadAndVote({
  ballot,
  viewer,
  besideId,
  read,
}: Omit<CardProps, "id" | "isBelowOther"> & { readonly ballot: Ballot }) {
  const { id } = ballot.recommendation;
  const isBesideOther = isTakingVotes(ballot) && (besideId ?? id) !== id;
  const isDue = isBesideOther && !ballot.myVote && !ballot.hasVoted;
  return (
    <>
      <button type="button" className={isDue ? "button is-main is-wide" : "button is-small"} onClick={() => read(id)}>
        {t(isDue ? "delegate.text.openToVote" : "delegate.ballot.read")}
      </button>
      {isBesideOther ? <RecordedVote ballot={ballot} /> : <BallotContent ballot={ballot} viewer={viewer} />}
    </>
  );
}

function BallotContent({ ballot, viewer }: { readonly ballot: Ballot; readonly viewer: Viewer }) {
  const isOver = !isTakingVotes(ballot);
  // The form stays at its place after the end of the ballot, because somebody may be typing in it.
  return (
    <>
      {ballot.mode === "CONSENSUS" ? (
        <Consensus ballot={ballot} viewer={viewer} />
      ) : (
        <Vote ballot={ballot} viewer={viewer} />
      )}
      {isOver && <RecordedVote ballot={ballot} />}
      {isOver && <Result ballot={ballot} viewer={viewer} />}
      {ballot.declaredAt && takesReservations(ballot) && <ReservationForm ballot={ballot} viewer={viewer} />}
    </>
  );
}

/** At zero, the ballot is closed only when the server says so. */
function ClosesIn({ at }: { readonly at: string }) {
  const seconds = useSecondsUntil(at);
  return (
    <p className="ballot-time">
      {seconds === 0 ? t("ballotState.LOCKING") : <Countdown until={at} label={t("delegate.ballot.timeLeft")} />}
    </p>
  );
}
