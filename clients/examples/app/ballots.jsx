import { useState, useSyncExternalStore } from "preact/compat";
import { mutate, Refusal, useSubmit } from "./actions.js";
import { counts, Paragraphs, State } from "./agenda.jsx";
import castSecretVote from "./cast-secret-vote.graphql?raw";
import castVote from "./cast-vote.graphql?raw";
import { secretVoteStore } from "./data.js";
import objectToConsensus from "./object-to-consensus.graphql?raw";

const VOTES = { FOR: "Yes", AGAINST: "No", ABSTAIN: "Abstain" };
const MODES = { RECORDED: "vote by name", ROLL_CALL: "roll call", SECRET: "secret ballot", CONSENSUS: "consensus" };

/**
 * A person chooses and then sends, and only one ballot has a choice at a time. So if a ballot closes and the next one slides
 * under the finger, the click sends nothing.
 */
export function Ballots({ session, ballots, myVotes, isCurrent }) {
  const [chosen, setChosen] = useState({});
  // Kept here, because a vote that comes too late is refused when its card is gone.
  const [refused, setRefused] = useState(null);
  const isGone = refused && !ballots.some(({ id }) => id === refused.id);
  return (
    <section id="ballots">
      <h2>Open ballots</h2>
      {ballots.length === 0 ? <p>No ballot is open.</p> : <a href="#ballots">Open ballots: {ballots.length}</a>}
      {isGone && (
        <p role="alert">
          Your last vote on “<bdi>{refused.question}</bdi>” was not counted.
        </p>
      )}
      {ballots.map((ballot) => (
        <Ballot
          key={ballot.id}
          session={session}
          ballot={ballot}
          myVote={myVotes.find(({ ballotId }) => ballotId === ballot.id)}
          isCurrent={isCurrent}
          choice={chosen[ballot.id]}
          choose={(choice) => setChosen({ [ballot.id]: choice })}
          setRefused={setRefused}
        />
      ))}
    </section>
  );
}

function Ballot({ session, ballot, myVote, isCurrent, choice, choose, setRefused }) {
  const { question, mode, amendment, motion, disclosure, turnout, tally } = ballot;
  const [secretVote] = useState(() => secretVoteStore(session, ballot));
  const secret = useSyncExternalStore(secretVote.subscribe, secretVote.getState);
  // The response can come before the live query has the vote.
  const [isSent, setIsSent] = useState(false);
  const { onSubmit, isBusy, message } = useSubmit(async () => {
    setRefused(null);
    try {
      await vote(session, ballot, choice);
      setIsSent(true);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      setRefused(ballot);
      throw new Error(`This vote was not counted. ${error.message}`, { cause: error });
    } finally {
      // Also after an error: the response may be lost, or a colleague may have voted.
      if (mode === "SECRET") secretVote.reload();
    }
  });
  const recorded = secret.data?.hasVoted ? "secret" : VOTES[myVote?.choice];
  const called = ballot.calledDelegations.at(-1)?.delegation;
  return (
    <form className="card" aria-label={question} onSubmit={onSubmit}>
      <h3 dir="auto">{question}</h3>
      <small>{MODES[mode]}</small> {ballot.state === "LOCKING" && <b>Closing soon</b>}
      {amendment && (
        <p>
          {amendment.symbol} <State value={amendment.kind} /> <bdi>{amendment.text}</bdi>
        </p>
      )}
      {motion?.division && <Paragraphs paragraphs={motion.division.separated} />}
      <p>
        {ballot.meaningOfYes} {called && `The chair calls ${called.name}.`}
      </p>
      {!recorded && (
        <fieldset disabled={!isCurrent || !secret.isCurrent || isBusy || isSent}>
          {Object.entries(mode === "CONSENSUS" ? { AGAINST: "Object" } : VOTES).map(([value, label]) => (
            <button key={value} type="button" aria-pressed={choice === value} onClick={() => choose(value)}>
              {label}
            </button>
          ))}
          <button disabled={!choice}>Send</button>
        </fieldset>
      )}
      {message && <p role="alert">{message}</p>}
      <output>{recorded && `Your delegation has voted (${recorded}).`}</output>
      {mode !== "CONSENSUS" && (
        <p>
          {mode === "SECRET" && "For secrecy, the turnout moves in steps of five: at least "}
          {turnout.voted} of {turnout.eligible} voted
          {tally && `: ${counts(tally)}`}
        </p>
      )}
      {disclosure && (
        <details>
          <summary>What will be published</summary>
          {disclosure.notice}
        </details>
      )}
    </form>
  );
}

function vote(session, { id: ballotId, mode, options }, choice) {
  if (mode === "CONSENSUS") return mutate(session, objectToConsensus, { ballotId });
  if (mode !== "SECRET") return mutate(session, castVote, { ballotId, choice, expectedMode: mode });
  const optionId = options.find((option) => option.choice === choice).id;
  return mutate(session, castSecretVote, { ballotId, optionId });
}
