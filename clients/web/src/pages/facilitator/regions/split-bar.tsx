import { use, useState } from "react";
import { Link } from "wouter";
import { FacilitatorOwnVoteDocument } from "../../../api/generated/facilitator.js";
import { BoardContext } from "../../../features/breakout/board/board-context.js";
import { usePanel } from "../../../features/chair/panel-context.js";
import { useProgress } from "../../../features/chair/progress.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { BallotsElsewhere } from "../../../features/moving/calls-elsewhere.js";
import { OtherPage } from "../../../features/moving/other-page.js";
import { useMoving } from "../../../features/moving/use-moving.js";
import { useStayingAsDelegate } from "../../../features/moving/use-staying-as-delegate.js";
import { useTimeLeft } from "../../../features/moving/use-time-left.js";
import { ofBallot } from "../../../live/event-subjects.js";
import { t } from "../../../messages/messages.js";
import { Icon } from "../../../parts/icon.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";

/** Stands above the steps: the way to the wall with the time left, and for staff with a seat the way to their delegation. */
export function SplitBar({ showsWall }: { readonly showsWall: boolean }) {
  const { roundTable } = useRoundTable();
  const hasSeat = roundTable.myAdmission.delegation !== null;
  // The secretariat goes from region to region by hand.
  useMoving(roundTable.conference.myParticipation?.isSecretariat ? undefined : roundTable);
  return (
    <div className="split-bar">
      {roundTable.splitItem && !showsWall && <WayToWall />}
      {roundTable.kind === "REGIONAL" && <LeftBehind />}
      {hasSeat && <OwnSeat />}
      {hasSeat && <BallotsElsewhere here={roundTable} />}
    </div>
  );
}

/** The return does not move a region's chair who has no admission to the plenary, so this says where the others are. */
function LeftBehind() {
  const { splitItem, state } = useRoundTable().roundTable;
  const [wasSplit, setWasSplit] = useState(false);
  if (state === "OPEN" && wasSplit !== Boolean(splitItem)) setWasSplit(Boolean(splitItem));
  if (splitItem || state !== "SUSPENDED" || !wasSplit) return null;
  return (
    <p className="notice" role="status">
      {t("split.othersAreBack")}
    </p>
  );
}

function WayToWall() {
  const { roundTable } = useRoundTable();
  const { close } = usePanel();
  const timeLeft = useTimeLeft(roundTable);
  const own = roundTable.conference.myRoundTable;
  const hasWall = own?.kind === "PLENARY";
  // On the phone of a lead, the time shares the line of the seat.
  if (!hasWall && (!timeLeft || roundTable.myAdmission.delegation)) return null;
  return (
    <div className="own-seat">
      {hasWall && (
        <Link className="button is-small is-plain" href={`/table/${own.id}`} onClick={close}>
          <Icon name="back" /> {t("split.allRegions")}
        </Link>
      )}
      {timeLeft && <p>{timeLeft}</p>}
    </div>
  );
}

/** Calls the user to the delegation's page when the room waits for it. */
function OwnSeat() {
  const { roundTable, liveBallotId, isVoting, mayPreside } = useRoundTable();
  const { ballot } = useProgress();
  const { ranking, answer } = use(BoardContext)?.breakout ?? {};
  const id = isVoting && !roundTable.myAdmission.isPresiding ? liveBallotId : null;
  const { data } = useRoundTableQuery(
    FacilitatorOwnVoteDocument,
    { id: id ?? "" },
    { pause: id === null, changedBy: ofBallot(id, /^Admitted/) },
  );
  const timeLeft = useTimeLeft(roundTable);
  useStayingAsDelegate(true);
  const ownId = roundTable.myAdmission.delegation!.id;
  const hasVoted =
    data?.ballot?.hasVoted || ballot?.eligibleDelegations.some((one) => one.delegation.id === ownId && one.hasVoted);
  if (id && data?.ballot?.id === id && data.ballot.isEligible && !hasVoted) {
    const isConsensus = ballot?.mode === "CONSENSUS";
    const words = t(isConsensus ? "moving.mayObject" : "moving.notVoted");
    return <OtherPage isAsked words={words} label={t(isConsensus ? "moving.toSeat" : "delegate.bar.vote")} />;
  }
  if (ranking?.isOpen && (answer?.rankingId !== ranking.id || answer.topicIds?.length === 0))
    return <OtherPage isAsked words={t("moving.notRanked")} label={t("delegate.bar.answer")} />;
  const keepsVote = mayPreside && !roundTable.myAdmission.isPresiding;
  return (
    <OtherPage words={t(keepsVote ? "moving.leads" : "moving.hasSeat")} note={timeLeft} label={t("moving.toSeat")} />
  );
}
