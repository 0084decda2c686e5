import "./lobby.css";
import { useEffect, useState } from "react";
import { Link } from "wouter";
import { LobbyDocument } from "../../api/generated/lobby.js";
import { locale, t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { Empty } from "../../parts/empty.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { LoadingContent } from "../../parts/loading.js";
import { nameOf } from "../../parts/names.js";
import { PlaceAndDays } from "../../parts/place-and-days.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { mayStartAnother, useStartedMeetings } from "../../parts/started-meetings.js";
import { useQuery } from "../../parts/use-query.js";
import { NextSitting } from "./next-sitting.js";
import { RoundTables } from "./round-tables.js";
import type { Conference, Participation } from "./types.js";
import { LaterLinks } from "./later-links.js";
import { Desks } from "./desks.js";
import { LobbyChanges } from "./lobby-changes.js";
import { Conferences } from "./conferences.js";

/** The home page: what is happening now, the round tables that the user may enter, and the other pages of the conference. */
export default function Lobby() {
  const [{ data, error, fetching, stale }, refetch] = useQuery({
    query: LobbyDocument,
    variables: { locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const [reloadCount, setReloadCount] = useState(0);
  const reload = (): void => {
    refetch({ requestPolicy: "network-only" });
    setReloadCount((count) => count + 1);
  };
  const participation = data?.viewer.participations[0];
  // The link on a badge leads here, and the next tap to a round table.
  const entersSoon = Boolean(participation?.delegation) && participation?.conference.state === "IN_SESSION";
  useEffect(() => void (entersSoon && import("../delegate/delegate.js")), [entersSoon]);
  const [roundTables, deskIds] = [
    participation?.conference.roundTables ?? [],
    participation?.translatedRoundTableIds ?? [],
  ];
  return (
    <div>
      <PageStrip />
      <main className="page lobby">
        {!data && <LoadingContent error={fetching ? undefined : error} retry={reload} />}
        {data && !participation && <NoConference isAdmin={data.viewer.isAdmin} />}
        {participation && (
          <>
            <Headline participation={participation} />
            <NextSitting conference={participation.conference} />
            {deskIds.length > 0 && (
              <ErrorBoundary>
                <Desks ids={deskIds} />
              </ErrorBoundary>
            )}
            {(roundTables.length > 0 || deskIds.length === 0) && (
              <RoundTables roundTables={roundTables} reloadCount={reloadCount} />
            )}
            <OtherPages conference={participation.conference} />
            <ErrorBoundary>
              <LobbyChanges
                conference={participation.conference}
                participationId={participation.id}
                reload={reload}
                isLoading={fetching || (stale && !error)}
              />
            </ErrorBoundary>
          </>
        )}
        {data && <NewMeeting viewerId={data.viewer.id} isAdmin={data.viewer.isAdmin} />}
        {data?.viewer.isAdmin && (
          <ErrorBoundary>
            <Conferences />
          </ErrorBoundary>
        )}
      </main>
    </div>
  );
}

function NewMeeting({ viewerId, isAdmin }: { readonly viewerId: string; readonly isAdmin: boolean }) {
  const meetings = useStartedMeetings(useApp().session);
  if (!isAdmin && !mayStartAnother(meetings, viewerId)) return null;
  return (
    <p className="row-of-buttons">
      {isAdmin && (
        <Link className="button is-main" href="/conference/new">
          {t("lobby.import")}
        </Link>
      )}
      <Link className="button" href="/start">
        {t("lobby.start")}
      </Link>
    </p>
  );
}

function NoConference({ isAdmin }: { readonly isAdmin: boolean }) {
  return (
    <>
      <h1>{t("page.home")}</h1>
      <Empty title={t(isAdmin ? "lobby.admin" : "lobby.nothing")}>
        {t(isAdmin ? "lobby.adminWords" : "lobby.nothingWords")}
      </Empty>
    </>
  );
}

function Headline({ participation }: { readonly participation: Participation }) {
  const { conference, delegation, isSecretariat, isCredentialsOfficer } = participation;
  const count = conference.roundTables.filter(({ state }) => state === "OPEN").length;
  const onlyTranslates = conference.roundTables.length === 0 && Boolean(participation.translatedRoundTableIds?.length);
  return (
    <header className="lobby-head">
      <div>
        <h1>
          {conference.state === "CLOSED"
            ? t("lobby.ended")
            : onlyTranslates
              ? t("lobby.desks")
              : t("lobby.inSession", { count })}
        </h1>
        <p>
          <bdi>{conference.title}</bdi>
        </p>
        <p className="quiet">
          <PlaceAndDays {...conference} />
          {delegation && (
            <>
              {" · "}
              <bdi>{nameOf(delegation)}</bdi>
            </>
          )}
        </p>
      </div>
      {(isSecretariat || isCredentialsOfficer) && (
        <Link href={`/conference/${conference.id}`} className="button is-main">
          {t("lobby.secretariat")}
        </Link>
      )}
    </header>
  );
}

function OtherPages({ conference }: { readonly conference: Conference }) {
  return (
    <section aria-labelledby="lobby-pages">
      <h2 id="lobby-pages">{t("lobby.pages")}</h2>
      <ul className="lobby-links">
        {conference.conclusionsPublishedAt && (
          <li>
            <Link href={`/conference/${conference.id}/conclusions`} className="lobby-link">
              <strong>{t("lobby.conclusions")}</strong>
              <span className="quiet">{t("lobby.conclusionsWords")}</span>
            </Link>
          </li>
        )}
        <ErrorBoundary>
          <LaterLinks conferenceId={conference.id} />
        </ErrorBoundary>
      </ul>
    </section>
  );
}
