import "./start.css";
import { Link } from "wouter";
import { StartPageDocument } from "../../api/generated/joining.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { Problem } from "../../parts/problem.js";
import { ContinueMeeting, mayStartAnother, useStartedMeetings } from "../../parts/frame/started-meetings.js";
import { useContinueAsSecretariat } from "../../parts/frame/use-continue-as-secretariat.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { StartForm } from "./start-form.js";

const STAGES = ["start.hall", "start.scan", "start.admit", "start.regions"] as const;
const MOST_EARLIER = 3;

/** The page on which an administrator, or the chair at the laptop of a meeting, starts a round table or goes on with one. */
export default function Start() {
  const [{ data, error }, refetch] = useQuery({ query: StartPageDocument, requestPolicy: "network-only" });
  const { session } = useApp();
  const meetings = useStartedMeetings(session);
  if (!data || !(data.viewer.isAdmin || mayStartAnother(meetings, data.viewer.id)))
    return (
      <MissingPage isLoading={!(data && meetings) && !error} error={error} reason="start.adminOnly" retry={refetch} />
    );
  const { isAdmin } = data.viewer;
  const earlier = (data.conferenceSummaries?.nodes ?? []).filter(
    (one) => one.mayContinueAsSecretariat && one.state !== "CLOSED",
  );
  return (
    <div>
      <PageStrip />
      <main className="page quick-start">
        <h1>{t("start.title")}</h1>
        <div className="quick-start-main">
          {earlier.slice(0, MOST_EARLIER).map(({ conferenceId, title, isQuickMeeting }) => (
            <Earlier key={conferenceId} id={conferenceId} title={title} isRemembered={isQuickMeeting} />
          ))}
          <StartForm lastChairName={isAdmin ? "" : meetings![0]!.chairName} />
        </div>
        <aside>
          <section className="panel">
            <h2>{t("start.next")}</h2>
            <ol>
              {STAGES.map((key, index) => (
                <li key={key} className="numbered">
                  <b>{number(index + 1)}</b> {t(key)}
                </li>
              ))}
            </ol>
          </section>
          {isAdmin ? (
            <p className="small quiet">
              {t("start.more")} <Link href="/conference/new">{t("start.fullConference")}</Link>
            </p>
          ) : (
            meetings?.map((meeting) => (
              <ContinueMeeting key={meeting.conferenceId} session={session} meeting={meeting} />
            ))
          )}
        </aside>
      </main>
    </div>
  );
}

interface EarlierProps {
  readonly id: string;
  readonly title: string;
  /** For the secretariat of a whole conference, closing the tab must be enough to leave. */
  readonly isRemembered: boolean;
}

function Earlier({ id, title, isRemembered }: EarlierProps) {
  const enter = useContinueAsSecretariat(id, { isRemembered });
  return (
    <div className="notice">
      <p className="quick-start-earlier">
        <span>{t("start.earlier", { title })}</span>
        <button type="button" className="button is-small" disabled={enter.isBusy} onClick={() => void enter.run(null)}>
          {t("start.goOn")}
          <span className="unseen"> {title}</span>
        </button>
      </p>
      <Problem message={enter.problem} />
    </div>
  );
}
