import { type ReactNode, useEffect } from "react";
import {
  FacilitatorExtendBallotDocument,
  FacilitatorStopCountdownDocument,
} from "../../../api/generated/facilitator-actions.js";
import { FacilitatorBallotDocument } from "../../../api/generated/facilitator.js";
import { originOf } from "../../../features/chair/origin.js";
import { type Seat, useRoundTable } from "../../../features/chair/round-table-context.js";
import { numberOf, useText } from "../../../features/chair/text-query.js";
import type { Ballot } from "../../../features/chair/types.js";
import { AmendmentWords } from "../../../features/translation/amendment-words.js";
import { isTranslation, ofBallot } from "../../../live/event-subjects.js";
import { locale, t } from "../../../messages/messages.js";
import { enumLabel, useAction } from "../../../parts/forms/action.js";
import { announceFigures } from "../../../parts/announcer.js";
import { majorityLabel } from "../../../parts/ballot/majority-label.js";
import { MeaningOfVotes } from "../../../parts/ballot/meaning-of-votes.js";
import { separatedLines } from "../../../parts/ballot/separated-lines.js";
import { TallyBars } from "../../../parts/ballot/tally-bars.js";
import { absenceSentence, turnoutOf, turnoutSentence } from "../../../parts/ballot/turnout.js";
import { Countdown, useSecondsUntil } from "../../../parts/time/countdown.js";
import { Loading } from "../../../parts/frame/loading.js";
import { nameOf, sortNames } from "../../../parts/names.js";
import { Problem } from "../../../parts/problem.js";
import { proposingRegions } from "../../../parts/text/merge-difference.js";
import { Paragraphs } from "../../../parts/text/paragraphs.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { Objections } from "./objections.js";
import { ReadIns } from "./read-ins.js";
import { AfterResult, Result } from "./result.js";
import { RollCallPanel } from "./roll-call.js";
import { useIsDeadlineDropped } from "./use-deadline-dropped.js";
import { useQuestion } from "./use-question.js";

/** Events that change this panel but do not contain the new values. */
const CHANGED_BY =
  /^(Admitted|DelegationsPassedOver|ReadIn|Annulment|BallotAnnulled|BallotClosed|VoteIntention|SealFault)/;

export function useBallot(id: string | null): Ballot | null {
  return useBallotQuery(id).ballot;
}

function useBallotQuery(id: string | null) {
  const { data, ...rest } = useRoundTableQuery(
    FacilitatorBallotDocument,
    { id: id ?? "", locale: locale() },
    { pause: id === null, changedBy: (event) => ofBallot(id, CHANGED_BY)(event) || isTranslation(event) },
  );
  return { ballot: id === null ? null : (data?.ballot ?? null), ...rest };
}

/** The names of the delegations that are present and have not voted. Nobody knows them in a secret ballot. */
export function presentWithoutVote(ballot: Ballot, seats: ReadonlyMap<string, Seat>): string[] {
  const missing = ballot.eligibleDelegations.flatMap(({ hasVoted, delegation }) => {
    const seat = seats.get(delegation.id);
    return hasVoted === false && seat?.isPresent ? [nameOf(seat.delegation)] : [];
  });
  return sortNames(missing);
}

/** One ballot: what is voted on, the time left, the votes and the result. Nothing moves while people vote. */
export function BallotPanel({ id, menu }: { readonly id: string; readonly menu?: ReactNode }) {
  const { mayPreside } = useRoundTable();
  const { ballot, error, refetch } = useBallotQuery(id);
  if (!ballot)
    return (
      <section className="ballot-panel" aria-label={t("ballot.title")}>
        <Loading error={error} retry={refetch} />
      </section>
    );
  const takesVotes = ballot.state === "OPEN" || ballot.state === "LOCKING";
  const votes = ballot.mode === "CONSENSUS" ? <Objections ballot={ballot} /> : <Tally ballot={ballot} />;
  const hasVotes = ballot.mode !== "SECRET" && ballot.mode !== "CONSENSUS";
  return (
    <section className="ballot-panel" aria-labelledby={`question-${id}`} data-state={ballot.state}>
      {ballot.state !== "CLOSED" && <Question ballot={ballot} menu={menu} />}
      {ballot.mode === "ROLL_CALL" && takesVotes && <RollCallPanel ballot={ballot} />}
      {takesVotes ? votes : <Result ballot={ballot}>{votes}</Result>}
      {mayPreside && takesVotes && hasVotes && <ReadIns ballot={ballot} />}
      {ballot.decision && <AfterResult ballot={ballot} />}
      {ballot.box?.fault && (
        <p className="notice is-wrong" role="alert">
          {t("ballot.sealFault")}
        </p>
      )}
    </section>
  );
}

/** The question, and the paragraph with its change or the whole text. */
function Question({ ballot, menu }: { readonly ballot: Ballot; readonly menu: ReactNode }) {
  const { text, error, refetch } = useText(ballot.recommendation.id);
  const question = useQuestion(ballot);
  const amendment = text?.amendments.find(({ id }) => id === ballot.amendment?.id);
  const separated = separatedLines(ballot);
  const subject = ballot.motion
    ? `${t(`motion.${ballot.motion.kind}`)} · ${ballot.recommendation.title}`
    : amendment
      ? t("ballot.amendment", {
          number: numberOf(amendment),
          name: proposingRegions(ballot.amendment!) ?? nameOf(amendment.proposedBy),
        })
      : text && originOf(text);
  return (
    <>
      <div className="question">
        <div>
          <p className="above">{subject ?? " "}</p>
          <div className="lead">
            <h1 id={`question-${ballot.id}`} dir="auto">
              {question}
            </h1>
            {menu}
          </div>
          {ballot.meaningOfYes && <p>{ballot.meaningOfYes}</p>}
        </div>
        <Timing ballot={ballot} />
      </div>
      {!text && error && <Loading error={error} retry={refetch} />}
      {text && (
        <div
          className="passage"
          dir="auto"
          lang={text.currentVersion.originalLocale.toLowerCase()}
          role="region"
          tabIndex={0}
          aria-label={t("text.title")}
        >
          {ballot.amendment ? (
            <AmendmentWords amendment={ballot.amendment} />
          ) : separated ? (
            <p className="is-lines">{separated}</p>
          ) : text.currentVersion.number < ballot.version ? (
            <Loading error={error} retry={refetch} />
          ) : (
            <Paragraphs {...text.currentVersion} />
          )}
        </div>
      )}
      <MeaningOfVotes ballot={ballot} pieces={ballot.amendment?.inLanguage?.pieces} />
    </>
  );
}

function Timing({ ballot }: { readonly ballot: Ballot }) {
  const { mayPreside } = useRoundTable();
  const extend = useAction(FacilitatorExtendBallotDocument);
  const stop = useAction(FacilitatorStopCountdownDocument);
  const isLocking = ballot.state === "LOCKING";
  const ends = ballot.state === "OPEN" || isLocking ? ballot.closesAt : null;
  // At zero, the ballot is closed only when the server says so.
  const isOver = useSecondsUntil(ends) === 0;
  const isDropped = useIsDeadlineDropped(ballot.id, isOver);
  const addMinute = (): unknown =>
    extend.run({ input: { ballotId: ballot.id, seconds: 60, idempotencyKey: extend.key() } });
  return (
    <div className="timing" data-state={ballot.state}>
      {ends && !isOver ? (
        <span className="clock">
          <Countdown until={ends} label={t("ballot.countdown")} />
        </span>
      ) : (
        <strong>{enumLabel("ballotState", isOver ? "LOCKING" : ballot.state)}</strong>
      )}
      {mayPreside && ends && !isOver && (
        <button
          type="button"
          className="button is-small"
          disabled={extend.isBusy || stop.isBusy}
          onClick={() => void (isLocking ? stop.run({ input: { ballotId: ballot.id } }) : addMinute())}
        >
          {t(isLocking ? "close.keepOpen" : "ballot.addMinute")}
        </button>
      )}
      {isDropped && ballot.state === "OPEN" && (
        <p className="notice" role="status">
          {t("ballot.deadlineDropped")}
        </p>
      )}
      <Problem message={extend.problem ?? stop.problem} />
    </div>
  );
}

/**
 * Says whether the result is certain. It stays open while votes can change and absent delegations can come, so when all that are
 * present have voted, the page says that instead.
 */
function outlookOf(ballot: Ballot, seats: ReadonlyMap<string, Seat>): string {
  if (!ballot.tally || !ballot.outlook) return t("tally.hidden");
  const haveAllVoted = ballot.turnout.voted > 0 && presentWithoutVote(ballot, seats).length === 0;
  return ballot.outlook === "OPEN" && haveAllVoted ? t("ballot.allVoted") : enumLabel("outlook", ballot.outlook);
}

function Tally({ ballot }: { readonly ballot: Ballot }) {
  const { seats } = useRoundTable();
  const turnout = turnoutOf(ballot, seats.values());
  const { voted, expected } = turnout;
  const message = turnoutSentence(turnout);
  const takesVotes = ballot.state === "OPEN" || ballot.state === "LOCKING";
  useEffect(() => {
    if (takesVotes && voted > 0) announceFigures(message);
  }, [message, takesVotes, voted]);
  return (
    <>
      <TallyBars turnout={ballot.turnout} expected={expected} tally={ballot.tally} caption={t("tally.title")} />
      <p className="quiet figures">{absenceSentence(turnout)}</p>
      {takesVotes && (
        <p className="quiet">
          {majorityLabel(ballot.majority, ballot.majorityRule)}. {outlookOf(ballot, seats)}
        </p>
      )}
      {turnout.isRounded && <p className="quiet">{t("tally.rounded")}</p>}
    </>
  );
}
