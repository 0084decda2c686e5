import { useState, useSyncExternalStore } from "preact/compat";
import { createRoot } from "preact/compat/client";
import { mutate, useSubmit } from "./actions.js";
import { Agenda, State } from "./agenda.jsx";
import { Ballots } from "./ballots.jsx";
import checkIn from "./check-in.graphql?raw";
import checkOut from "./check-out.graphql?raw";
import { enter } from "./data.js";

const url = import.meta.env.VITE_ROTUNDA_URL ?? "http://127.0.0.1:4000/graphql";
createRoot(document.getElementById("app")).render(<App />);

function App() {
  const [code, setCode] = useState("demo-delegate-zm");
  const [room, setRoom] = useState(null);
  const { onSubmit, isBusy, message } = useSubmit(async () => setRoom(await enter(url, code)));
  if (room) return <Breakout {...room} />;
  return (
    <main>
      <form className="card" onSubmit={onSubmit}>
        <h1>Join your round table</h1>
        <label>
          Access code
          <input required autoCapitalize="none" value={code} onChange={({ target }) => setCode(target.value)} />
        </label>
        <button disabled={isBusy}>Enter</button> <output>{message}</output>
      </form>
    </main>
  );
}

function Breakout({ session, person, roundTables, store }) {
  const { data, isCurrent, problem, ended } = useSyncExternalStore(store.subscribe, store.getState);
  const { roundTable: table, myVotes } = data?.liveMyRoundTable ?? {};
  const { displayName, delegation } = person;
  const trouble = ended
    ? "Your access has ended. Reload the page to sign in again."
    : `${problem?.message ?? ""} Connecting…`;
  return (
    <>
      <header>
        <h1>{table === null ? "You are at no round table" : (table?.title ?? "Round table")}</h1>
        <output id="connection" className={isCurrent ? "live" : ""}>
          {isCurrent ? "Live" : trouble}
        </output>
        <p>
          You are <bdi>{displayName}</bdi>
          {delegation && ` (${delegation.name})`}.
        </p>
        {table && !ended && (
          <p>
            <State value={table.state} /> {table.presentCount} present.
          </p>
        )}
        {table === null && !delegation && (
          <p>This screen follows delegates. Others see the plenary, if it admits them.</p>
        )}
        {data && delegation && !ended && (
          <CheckIn key={table?.id} session={session} delegation={delegation} table={table} roundTables={roundTables} />
        )}
      </header>
      {table && !ended && (
        <main>
          <Ballots session={session} ballots={table.openBallots} myVotes={myVotes} isCurrent={isCurrent} />
          <Agenda session={session} items={table.agendaItems} />
        </main>
      )}
    </>
  );
}

/** The server moves the screen: in a split to the person's region, and otherwise to the latest check-in. */
function CheckIn({ session, delegation, table, roundTables }) {
  const others = table?.splitItem ? [] : roundTables.filter(({ id }) => id !== table?.id);
  const choices = table ? [table, ...others] : others;
  const [roundTableId, setRoundTableId] = useState(choices[0]?.id);
  const isHere = others.length === 0 || roundTableId === table?.id;
  const seat = table?.seats.find((seat) => seat.delegation.id === delegation.id);
  const isPresent = isHere && seat?.isPresent;
  const { onSubmit, isBusy, message } = useSubmit(async () => {
    await mutate(session, isPresent ? checkOut : checkIn, { roundTableId: isHere ? table.id : roundTableId });
    return isHere
      ? ""
      : "You are checked in. This screen follows your latest check-in at an open round table, until you check out there.";
  });
  return (
    <form onSubmit={onSubmit}>
      {others.length > 0 && (
        <select aria-label="Round table" value={roundTableId} onChange={({ target }) => setRoundTableId(target.value)}>
          {choices.map(({ id, title }) => (
            <option key={id} value={id}>
              {title}
            </option>
          ))}
        </select>
      )}
      {isPresent && "Your delegation is checked in. "}
      {(seat || !isHere) && <button disabled={isBusy}>{isPresent ? "Check out" : "Check in"}</button>}{" "}
      <output>{message}</output>
    </form>
  );
}
