import { useState, useSyncExternalStore } from "preact/compat";
import { mutate, useSubmit } from "./actions.js";
import { State } from "./agenda.jsx";
import { ownVoteStore } from "./data.js";

const VOTES = { FOR: "Yes", AGAINST: "No", ABSTAIN: "Abstain" };

/**
 * A person chooses and then sends, and only one ballot has a choice at a time. So if a ballot closes and the next one slides
 * under the finger, the click sends nothing.
 */
export function Ballots({ session, ballots, isCurrent }) {
  const [chosen, setChosen] = useState({});
  return (
    <section id="ballots">
      <h2>Open ballots</h2>
      {ballots.length === 0 ? <p>No ballot is open.</p> : <a href="#ballots">Open ballots: {ballots.length}</a>}
      {ballots.map((ballot) => (
        <Ballot
          key={ballot.id}
          session={session}
          ballot={ballot}
          isCurrent={isCurrent}
          choice={chosen[ballot.id]}
          choose={(choice) => setChosen({ [ballot.id]: choice })}
        />
      ))}
    </section>
  );
}

function Ballot({ session, ballot, isCurrent, choice, choose }) {
  const { question, mode, amendment, turnout, tally } = ballot;
  const [ownVote] = useState(() => ownVoteStore(session, ballot.id));
  const own = useSyncExternalStore(ownVote.subscribe, ownVote.getState);
  // Also after an error: the response may be lost, or a colleague may have voted.
  const { onSubmit, isBusy, message } = useSubmit(() => vote(session, ballot, choice).finally(ownVote.reload));
  const recorded = own.data?.hasVoted ? "secret" : VOTES[own.data?.myVote?.choice];
  const called = ballot.calledDelegations.at(-1)?.delegation;
  return (
    <form className="card" aria-label={question} onSubmit={onSubmit}>
      <h3 dir="auto">{question}</h3>
      <State value={mode} /> {ballot.state === "LOCKING" && <b>Closing soon</b>}
      {amendment && (
        <p>
          {amendment.symbol} <State value={amendment.kind} /> <bdi>{amendment.text}</bdi>
        </p>
      )}
      <p>
        {ballot.meaningOfYes} {ballot.disclosure?.notice} {called && `The chair calls ${called.name}.`}
      </p>
      {!recorded && (
        <fieldset disabled={!isCurrent || !own.isCurrent || isBusy}>
          {Object.entries(mode === "CONSENSUS" ? { AGAINST: "Object" } : VOTES).map(([value, label]) => (
            <button key={value} type="button" aria-pressed={choice === value} onClick={() => choose(value)}>
              {label}
            </button>
          ))}
          <button disabled={!choice}>Send</button>
        </fieldset>
      )}
      <output>{recorded ? `Your delegation has voted (${recorded}).` : message}</output>
      {mode !== "CONSENSUS" && (
        <p>
          {turnout.voted} of {turnout.eligible} voted
          {tally && `: ${tally.for} for, ${tally.against} against, ${tally.abstain} abstaining`}
        </p>
      )}
    </form>
  );
}

function vote(session, { id: ballotId, mode, options }, choice) {
  if (mode === "CONSENSUS") return mutate(session, "objectToConsensus", { ballotId });
  if (mode !== "SECRET") return mutate(session, "castVote", { ballotId, choice, expectedMode: mode });
  const optionId = options.find((option) => option.choice === choice).id;
  return mutate(session, "castSecretVote", { ballotId, optionId });
}
