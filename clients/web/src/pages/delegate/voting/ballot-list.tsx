import { useId } from "react";
import { Link } from "wouter";
import { useWatchedBallot } from "../../../features/delegation/ballot-query.js";
import { type Ballot, isTakingVotes, type Viewer, whyNotVotingNow } from "../../../features/delegation/viewer.js";
import { type Key, t } from "../../../messages/messages.js";
import { isRunning, type JointBallot } from "../../../parts/ballot/joint-ballots.js";
import { Reservations, takesReservations } from "../../../parts/ballot/reservations.js";
import { Standing } from "../../../parts/ballot/standing.js";
import { Loading } from "../../../parts/frame/loading.js";
import { Consensus } from "./consensus.js";
import { RecordedVote } from "./recorded-vote.js";
import { ReservationForm } from "./reservation-form.js";
import { useShownBallot } from "./use-shown-ballot.js";
import { Vote } from "./vote.js";
import { VotedText } from "./voted-text.js";

interface ListProps {
  readonly ballots: readonly JointBallot[];
  readonly viewer: Viewer;
  readonly read: (textId: string) => void;
}

/** The texts that the plenary decides together. Each row has its own ballot, and keeps its place. */
export function BallotList({ ballots, viewer, read }: ListProps) {
  const heading = useId();
  const open = ballots.find(isTakingVotes);
  const first = useWatchedBallot(open?.id);
  const isConsensus = ballots.every(({ mode }) => mode === "CONSENSUS");
  const isOver = !ballots.some(isRunning);
  const why = first && isConsensus && whyNotVotingNow(viewer, first);
  const hint: Key = !open ? "delegate.result.toCome" : isConsensus ? "endorse.doNothing" : "endorse.voteOnEach";
  return (
    <section className="ballot-list" aria-labelledby={heading} data-consensus={isConsensus || undefined}>
      <h2 id={heading} tabIndex={-1}>
        {t(isOver ? "endorse.results" : "endorse.ask")}
      </h2>
      {why ? <p className="notice is-warning">{t(why)}</p> : !isOver && <p className="quiet">{t(hint)}</p>}
      {ballots.map(({ id }) => (
        <Row key={id} id={id} viewer={viewer} read={read} />
      ))}
    </section>
  );
}

function Row({ id, viewer, read }: Omit<ListProps, "ballots"> & { readonly id: string }) {
  const { ballot, error, refetch, isOver } = useShownBallot(id);
  const heading = useId();
  if (!ballot) return <Loading error={error} retry={refetch} />;
  return (
    <section className="ballot" aria-labelledby={heading} data-id={id} data-state={ballot.state}>
      <h3 id={heading}>
        <button type="button" dir="auto" onClick={() => read(ballot.recommendation.id)}>
          {ballot.recommendation.title}
        </button>
      </h3>
      <VotedText ballot={ballot} isUnread read={read} />
      {isOver && <Standing ballot={ballot} seats={viewer.roundTable.seats} />}
      {ballot.mode === "CONSENSUS" ? (
        <Consensus ballot={ballot} viewer={viewer} isInList />
      ) : (
        <Vote ballot={ballot} viewer={viewer} />
      )}
      {isOver && <RecordedVote ballot={ballot} />}
      {ballot.declaredAt && <AfterResult ballot={ballot} viewer={viewer} />}
    </section>
  );
}

function AfterResult({ ballot, viewer }: { readonly ballot: Ballot; readonly viewer: Viewer }) {
  return (
    <>
      <Reservations of={ballot.reservations} />
      <div className="ballot-after">
        <Link className="button is-small" href={`/ballot/${ballot.id}`}>
          {t("sheet.link")}
        </Link>
        {takesReservations(ballot) && <ReservationForm ballot={ballot} viewer={viewer} />}
      </div>
    </>
  );
}
