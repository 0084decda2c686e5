import { useMemo, useState, useSyncExternalStore } from "preact/compat";
import { createRoot } from "preact/compat/client";
import { mutate, useSubmit } from "./actions.js";
import { Agenda, State } from "./agenda.jsx";
import { Ballots } from "./ballots.jsx";
import { enter, roundTableStore } from "./data.js";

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

function Breakout({ session, viewer, roundTables }) {
  const [id, setId] = useState((roundTables.find(({ kind }) => kind === "REGIONAL") ?? roundTables[0]).id);
  const store = useMemo(() => roundTableStore(session, id), [session, id]);
  const { data, isCurrent, problem, ended } = useSyncExternalStore(store.subscribe, store.getState);
  const checkIn = useSubmit(() => mutate(session, "checkIn", { roundTableId: id }));
  const table = data?.liveRoundTable;
  const { delegation } = roundTables.find((roundTable) => roundTable.id === id).myAdmission;
  const seat = table?.seats.find((seat) => seat.delegation.id === delegation?.id);
  const trouble = ended
    ? "Your access has ended. Reload the page to sign in again."
    : `${problem?.message ?? ""} Connecting…`;
  return (
    <>
      <header>
        <h1>{table?.title ?? "Round table"}</h1>
        <output id="connection" className={isCurrent ? "live" : ""}>
          {isCurrent ? "Live" : trouble}
        </output>
        <p>
          You are <bdi>{viewer.displayName}</bdi>
          {delegation && ` (${delegation.name})`}.
        </p>
        {roundTables.length > 1 && (
          <select aria-label="Round table" value={id} onChange={({ target }) => setId(target.value)}>
            {roundTables.map(({ id, title }) => (
              <option key={id} value={id}>
                {title}
              </option>
            ))}
          </select>
        )}
        {table && !ended && (
          <form onSubmit={checkIn.onSubmit}>
            <State value={table.state} /> {table.presentCount} present.{" "}
            {seat &&
              (seat.isPresent ? (
                "Your delegation is checked in."
              ) : (
                <button disabled={checkIn.isBusy}>Check in</button>
              ))}{" "}
            <output>{checkIn.message}</output>
          </form>
        )}
      </header>
      {table && !ended && (
        <main>
          <Ballots session={session} ballots={table.openBallots} isCurrent={isCurrent} />
          <Agenda session={session} items={table.agendaItems} />
        </main>
      )}
    </>
  );
}
