import { absenceSentence, type RoomTurnout, turnoutOf, turnoutSentence } from "../../../parts/ballot/turnout.js";
import { Countdown } from "../../../parts/time/countdown.js";
import { regionsOf } from "../../../parts/text/regions-of.js";
import { nameOf } from "../../../parts/names.js";
import { list, number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { Figures } from "./figures.js";
import { DelegationName, Multilingual } from "../../../features/hall/hall-languages.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import type { HallBallot } from "./scene.js";
import { fitByName, MissingVotes, Seats, showsVotes, VotingBoard } from "./seats.js";
import { Bar } from "./speaker-scene.js";
import { Headline, Passage } from "./subject.js";

interface BallotProps {
  readonly ballot: HallBallot;
  readonly roundTable: HallRoundTable;
}

/** A ballot before its result is declared: what is decided, the remaining time and how many delegations have voted. */
export function BallotScene({ ballot, roundTable }: BallotProps) {
  const { mode, state, closesAt, closedAt } = ballot;
  const isOpen = closedAt === null;
  const turnout = turnoutOf(ballot, roundTable.seats);
  return (
    <>
      <div className="hall-head">
        <p className="hall-headline">
          <Headline ballot={ballot} roundTable={roundTable} />
        </p>
        {isOpen && closesAt && (
          <p className="hall-clock">
            <Countdown until={closesAt} label={t("hall.locking")} />
          </p>
        )}
      </div>
      {mode === "ROLL_CALL" && isOpen ? (
        <CalledDelegation ballot={ballot} roundTable={roundTable} />
      ) : (
        <Passage ballot={ballot} />
      )}
      <div className="hall-state" data-state={state}>
        {mode !== "SECRET" && mode !== "CONSENSUS" && <Turnout ballot={ballot} turnout={turnout} />}
        {mode === "SECRET" && <p className="hall-note">{absenceSentence(turnout)}</p>}
        <p>
          {[!ballot.amendment && regionsOf(ballot.recommendation), t(stateKey(ballot))].filter(Boolean).join(" · ")}
        </p>
      </div>
      {isOpen || mode === "CONSENSUS" ? (
        <Progress ballot={ballot} roundTable={roundTable} />
      ) : (
        <p className="hall-huge">
          <Multilingual text={({ t }) => t("hall.counting")} />
        </p>
      )}
    </>
  );
}

/** The votes or objections so far. An objection ends a consensus, so it stays visible after the close. */
function Progress({ ballot, roundTable }: BallotProps) {
  if (ballot.mode === "CONSENSUS") return <Objections ballot={ballot} roundTable={roundTable} />;
  const turnout = turnoutOf(ballot, roundTable.seats);
  if (ballot.mode === "SECRET") return <BallotBox turnout={turnout} />;
  const Delegations = fitByName(roundTable) ? Seats : showsVotes(ballot) ? VotingBoard : MissingVotes;
  return (
    <>
      <Bar part={turnout.voted} whole={turnout.expected} />
      <Delegations ballot={ballot} roundTable={roundTable} />
    </>
  );
}

function stateKey({ closedAt, state, mode }: HallBallot) {
  if (closedAt) return "hall.locked";
  if (state === "LOCKING") return "hall.locking";
  if (mode === "CONSENSUS") return "hall.consensus";
  if (mode === "ROLL_CALL") return "mode.ROLL_CALL";
  return mode === "SECRET" ? "mode.SECRET" : "hall.open";
}

/**
 * Shows the tally only if it is visible live. The API withholds other tallies from observers anyway; this is a second
 * safeguard.
 */
function Turnout({ ballot, turnout }: { readonly ballot: HallBallot; readonly turnout: RoomTurnout }) {
  const { tally, tallyVisibility } = ballot;
  return (
    <>
      <div className="hall-turnout">
        <p className="hall-count number">{turnoutSentence(turnout)}</p>
        <p className="hall-note">{absenceSentence(turnout)}</p>
      </div>
      {tallyVisibility === "LIVE" && tally && <Figures tally={tally} isInline />}
    </>
  );
}

/** The turnout of a secret ballot, only in words and without a mark for each vote. */
function BallotBox({ turnout: { voted, expected: eligible, isRounded } }: { readonly turnout: RoomTurnout }) {
  return (
    <>
      <p className="hall-huge">
        <Multilingual
          text={({ t }) => {
            if (!isRounded) return t("hall.allPapers", { eligible });
            return voted === 0 ? t("hall.noPapers") : t("hall.papers", { voted, eligible });
          }}
        />
      </p>
      {isRounded && <p className="hall-note">{t("tally.rounded")}</p>}
    </>
  );
}

function CalledDelegation({ ballot, roundTable }: BallotProps) {
  const call = ballot.calledDelegations.at(-1);
  if (!call)
    return (
      <p className="hall-huge">
        <Multilingual text={({ t }) => t("hall.nobodyCalled")} />
      </p>
    );
  const values = { number: number(call.number), all: number(ballot.eligibleDelegations.length) };
  const absent = passedOver(ballot, roundTable);
  return (
    <div className="hall-called">
      <p className="hall-label">
        {t("hall.called", values)}
        {absent.length > 0 && <span> · {t("hall.passedOver", { names: list(absent) })}</span>}
      </p>
      <p className="hall-huge">
        <DelegationName roundTable={roundTable} delegationId={call.delegation.id} />
      </p>
    </div>
  );
}

/** Returns the names that the latest call of a roll-call vote passed over because they are absent, in calling order. */
function passedOver(ballot: HallBallot, roundTable: HallRoundTable): string[] {
  const since = ballot.calledDelegations.at(-2)?.calledAt ?? ballot.openedAt;
  const seats = new Map(roundTable.seats.map((seat) => [seat.delegation.id, seat]));
  return ballot.eligibleDelegations.flatMap(({ absentAt, delegation }) => {
    const seat = seats.get(delegation.id);
    return absentAt && absentAt > since && seat ? [nameOf(seat.delegation)] : [];
  });
}

function Objections({ ballot: { objections, closedAt }, roundTable }: BallotProps) {
  const isWaiting = closedAt === null && objections.length === 0;
  return (
    <>
      <p className="hall-huge">
        <Multilingual
          text={({ t }) => (isWaiting ? t("hall.anyObjection") : t("hall.objections", { count: objections.length }))}
        />
      </p>
      <ul className="hall-objections">
        {objections.map(({ delegation }) => (
          <li key={delegation.id}>
            <DelegationName roundTable={roundTable} delegationId={delegation.id} />
          </li>
        ))}
      </ul>
    </>
  );
}
