import "./lobby.css";
import { Suspense, useRef } from "react";
import { Link } from "wouter";
import { LobbyDocument } from "../../api/generated/session.js";
import type { LobbyQuery } from "../../api/generated/types.js";
import { TimesProvider, useApp } from "../../parts/app-context.js";
import { enumLabel } from "../../parts/action.js";
import { Languages } from "../../parts/languages.js";
import { nameOf } from "../../parts/names.js";
import { ConferenceTimes, day } from "../../messages/formats.js";
import { locale, t, withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { causeOf } from "../../parts/failure.js";
import { lazy } from "../../parts/lazy.js";
import { findNextSitting, phaseOf } from "../../parts/next-sitting.js";
import { NoticesButton } from "../../parts/notices.js";
import { useNow } from "../../parts/use-now.js";
import { useQuery } from "../../parts/use-query.js";

/** They come last in their list, so that no link moves when they have loaded. */
const LaterLinks = lazy(() =>
  withMessages("conclusions", withMessages("consultation", withMessages("files", import("./later-links.js")))),
);
const LobbyChanges = lazy(() => import("./lobby-changes.js"));

type Participation = LobbyQuery["viewer"]["participations"][number];
type RoundTable = Participation["conference"]["roundTables"][number];

/** The round tables that the user may enter, those in session first. */
export function Lobby() {
  const { session } = useApp();
  const [{ data, error, fetching, stale }, refetch] = useQuery({
    query: LobbyDocument,
    variables: { locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const reload = (): void => refetch({ requestPolicy: "network-only" });
  const conference = data?.viewer.participations[0]?.conference;
  return (
    <main className="page lobby">
      <header className="lobby-head">
        <div>
          <h1>{t("lobby.title")}</h1>
          {data && <p>{t("lobby.youAre", { name: data.viewer.displayName })}</p>}
        </div>
        <div className="lobby-side">
          {conference && (
            <TimesProvider conference={conference}>
              <NoticesButton conferenceId={conference.id} />
            </TimesProvider>
          )}
          <Languages />
          <button type="button" className="button" onClick={() => void session.signOut()}>
            {t("page.signOut")}
          </button>
        </div>
      </header>
      {!data && fetching && <p>{t("page.loading")}</p>}
      {!data && error && !fetching && (
        <p className="notice is-wrong" role="alert">
          {causeOf(error)}{" "}
          <button type="button" className="button is-small" onClick={reload}>
            {t("page.tryAgain")}
          </button>
        </p>
      )}
      {data?.viewer.participations.map((one) => (
        <Conference key={one.id} participation={one} />
      ))}
      <ErrorBoundary>
        <Suspense>
          {data?.viewer.participations.map(({ id, conference }) => (
            <LobbyChanges key={id} conference={conference} reload={reload} isLoading={fetching || (stale && !error)} />
          ))}
        </Suspense>
      </ErrorBoundary>
      {data?.viewer.isAdmin && (
        <p>
          <Link className="button" href="/conference/new">
            {t("lobby.import")}
          </Link>
        </p>
      )}
      {data?.viewer.participations.length === 0 && !data.viewer.isAdmin && <p>{t("lobby.nothing")}</p>}
    </main>
  );
}

function Conference({ participation }: { readonly participation: Participation }) {
  const { conference, delegation, isSecretariat, isCredentialsOfficer } = participation;
  // The order stays while the page is open, so that no link moves when somebody is about to press it.
  const order = useRef<string[]>([]);
  for (const { id } of conference.roundTables.toSorted((a, b) => weight(a) - weight(b)))
    if (!order.current.includes(id)) order.current.push(id);
  const roundTables = conference.roundTables.toSorted(
    (a, b) => order.current.indexOf(a.id) - order.current.indexOf(b.id),
  );
  return (
    <section className="lobby-conference" aria-labelledby={conference.id}>
      <h2 id={conference.id} dir="auto">
        {conference.title}
      </h2>
      <p className="quiet">
        <bdi>{conference.city}</bdi> · {day(conference.startsOn)} – {day(conference.endsOn)}
        {delegation && (
          <>
            {" · "}
            <bdi>{nameOf(delegation)}</bdi>
          </>
        )}
      </p>
      <ul className="lobby-tables">
        {(isSecretariat || isCredentialsOfficer) && (
          <li>
            <Link href={`/conference/${conference.id}`} className="lobby-table is-secretariat">
              <strong>{t("lobby.secretariat")}</strong>
              <span className="quiet">{t("lobby.secretariatWords")}</span>
            </Link>
          </li>
        )}
        {conference.sittings.length > 0 && <Programme conference={conference} />}
        {conference.conclusionsPublishedAt && (
          <li>
            <Link href={`/conference/${conference.id}/conclusions`} className="lobby-table">
              <strong>{t("lobby.conclusions")}</strong>
              <span className="quiet">{t("lobby.conclusionsWords")}</span>
            </Link>
          </li>
        )}
        {roundTables.map((roundTable) => (
          <li key={roundTable.id}>
            <Link
              href={`/${roundTable.myAdmission.standing === "OBSERVER" ? "hall" : "table"}/${roundTable.id}`}
              className="lobby-table"
            >
              <span className="state-mark" data-state={roundTable.state}>
                {enumLabel("tableState", roundTable.state)}
              </span>
              <strong dir="auto">{roundTable.title}</strong>
              <span className="quiet">
                {t(
                  roundTable.myAdmission.mayPreside
                    ? "lobby.asFacilitator"
                    : `lobby.as.${roundTable.myAdmission.standing}`,
                )}
              </span>
            </Link>
          </li>
        ))}
        <ErrorBoundary>
          <Suspense>
            <LaterLinks conferenceId={conference.id} />
          </Suspense>
        </ErrorBoundary>
      </ul>
    </section>
  );
}

/** The link to the programme. It says where the user has to be now, or next. */
function Programme({ conference }: { readonly conference: Participation["conference"] }) {
  const now = useNow();
  const next = findNextSitting(conference.sittings, now);
  const times = new ConferenceTimes(conference);
  return (
    <li>
      <Link href={`/conference/${conference.id}/programme`} className="lobby-table">
        <strong>{t("lobby.programme")}</strong>
        {next ? (
          <span>
            {t(phaseOf(next, now) === "now" ? "lobby.now" : "lobby.next", { sitting: next.title })}
            <br />
            <strong>
              {times.start(next.startsAt!, now)}
              {next.room && <bdi> · {next.room}</bdi>}
            </strong>
          </span>
        ) : (
          <span className="quiet">{t("lobby.programmeWords")}</span>
        )}
      </Link>
    </li>
  );
}

const ORDER = ["OPEN", "SUSPENDED", "SCHEDULED", "CLOSED", "CANCELLED"];
const weight = (roundTable: RoundTable): number => ORDER.indexOf(roundTable.state);
