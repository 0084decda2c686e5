import "./lobby.css";
import { useEffect, useState } from "react";
import { Link, Redirect } from "wouter";
import { LobbyDocument } from "../../api/generated/lobby.js";
import { ConferenceTimes } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { TimesProvider, useApp } from "../../parts/app-context.js";
import { phaseOfConference } from "../../parts/round-table/conference-phase.js";
import { Empty } from "../../parts/empty.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { LoadingContent } from "../../parts/frame/loading.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { mayStartAnother, useStartedMeetings } from "../../parts/frame/started-meetings.js";
import { useNow } from "../../parts/use-now.js";
import { useQuery } from "../../parts/requests/use-query.js";
import type { Participation } from "./types.js";
import { LobbyChanges } from "./lobby-changes.js";
import { Conferences } from "./conferences.js";
import { Home } from "./home.js";

/** The home page: that of the user's conference, or for an administrator the conferences of the server. */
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
  const now = useNow();
  const meetings = useStartedMeetings(useApp().session);
  const { participations, isAdmin = false, id: viewerId } = data?.viewer ?? {};
  const participation = participations?.[0];
  const conference = participation?.conference;
  const phase = conference && phaseOfConference(conference, new ConferenceTimes(conference).date(now));
  // The link on a badge leads here, and the next tap to a round table.
  const entersSoon = Boolean(participation?.delegation) && conference?.state === "IN_SESSION" && phase === "during";
  useEffect(() => void (entersSoon && import("../delegate/delegate.js")), [entersSoon]);
  const isStarter = mayStartAnother(meetings, viewerId);
  const hasChecklist = conference?.state === "PLANNED" || phase === "after";
  if (participation && onlyOrganises(participation) && hasChecklist && !stale && meetings && !isStarter)
    return <Redirect to={`/conference/${participation.conference.id}`} replace />;
  return (
    <div>
      <PageStrip />
      <main className="page lobby" data-phase={phase}>
        {!data && <LoadingContent error={fetching ? undefined : error} retry={reload} />}
        {data && !participation && <NoConference isAdmin={isAdmin} />}
        {participation && phase && (
          <TimesProvider conference={participation.conference}>
            <Home participation={participation} phase={phase} reloadCount={reloadCount} />
            <ErrorBoundary>
              <LobbyChanges
                conference={participation.conference}
                participationId={participation.id}
                reload={reload}
                isLoading={fetching || (stale && !error)}
              />
            </ErrorBoundary>
          </TimesProvider>
        )}
        {(isAdmin || isStarter) && <NewMeeting isAdmin={isAdmin} />}
        {isAdmin && (
          <ErrorBoundary>
            <Conferences />
          </ErrorBoundary>
        )}
      </main>
    </div>
  );
}

const onlyOrganises = ({ isSecretariat, delegation }: Participation): boolean => isSecretariat && !delegation;

function NewMeeting({ isAdmin }: { readonly isAdmin: boolean }) {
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
