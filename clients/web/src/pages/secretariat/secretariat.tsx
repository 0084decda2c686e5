import "./secretariat.css";
import { type ReactNode, Suspense, useEffect } from "react";
import { Link } from "wouter";
import { SecretariatConferenceDocument, SecretariatViewerDocument } from "../../api/generated/secretariat.js";
import { TimesProvider } from "../../parts/app-context.js";
import { Dialogs } from "../../parts/dialog.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { lazy } from "../../parts/lazy.js";
import { NoticesButton } from "../../parts/notices.js";
import { PageStrip } from "../../parts/page-strip.js";
import { type Key, t, withMessages } from "../../messages/messages.js";
import { causeOf } from "../../parts/failure.js";
import { Badges } from "./badges.js";
import { ConferenceFile } from "./conference-file.js";
import { Delegations } from "./delegations.js";
import { Overview } from "./overview.js";
import { SetUp } from "./set-up.js";
import { useQuery } from "../../parts/use-query.js";

/** Loaded when they are opened, because most visits need only the overview. */
const Enrolment = lazy(() => import("./enrolment.js"));
const Rehearsal = lazy(() => import("./rehearsal.js"));
const IdentityLinks = lazy(() => withMessages("identity", import("../identity-links/identity-links.js")));
const Texts = lazy(() => withMessages("texts", import("../texts/texts.js")));
const ProgrammeEditor = lazy(() =>
  withMessages("programme", withMessages("planning", import("../planning/programme-editor.js"))),
);
const ConsultationDesk = lazy(() =>
  withMessages("consultation", withMessages("planning", import("../consultation/desk.js"))),
);
const FollowUpDesk = lazy(() => withMessages("conclusions", import("../follow-up/desk.js")));
const Announcements = lazy(() => withMessages("notices", import("../notices/announcements.js")));
const PriorityDesk = lazy(() => withMessages("priorities", withMessages("files", import("../priority-table/desk.js"))));
const ApiTokens = lazy(() => withMessages("tokens", import("../api-tokens/api-tokens.js")));
const Webhooks = lazy(() => withMessages("webhooks", import("../webhooks/webhooks.js")));
const ConferenceForm = lazy(() => withMessages("conference", import("../new-conference/new-conference.js")));

/** The sub-pages; those that are needed most often come first. */
const PAGES = {
  overview: "desk.overview",
  programme: "lobby.programme",
  announcements: "desk.announcements",
  consultation: "desk.consultation",
  priorities: "desk.priorities",
  texts: "desk.texts",
  "follow-up": "desk.followUp",
  delegations: "desk.delegations",
  list: "desk.list",
  badges: "desk.badges",
  "set-up": "desk.setUp",
  "api-tokens": "desk.apiTokens",
  webhooks: "desk.webhooks",
  rehearsal: "desk.rehearsal",
} as const satisfies Record<string, Key>;
type Page = keyof typeof PAGES;

/** Not for credentials officers and administrators, who see the other pages. */
const SECRETARIAT_ONLY: readonly string[] = [
  "announcements",
  "consultation",
  "priorities",
  "texts",
  "follow-up",
  "api-tokens",
  "webhooks",
];

const isPage = (page: string): page is Page => page in PAGES;

/** The secretariat page. At /conference/new, administrators create a conference. */
export default function Secretariat({ id, page = "overview", path = "" }: SecretariatProps) {
  if (id === "new") return <NewConference isFile={page === "file"} />;
  return <ConferencePage id={id} current={isPage(page) ? page : "overview"} path={path} />;
}

interface SecretariatProps {
  readonly id: string;
  readonly page?: string | undefined;
  /** What follows the page in the address, such as the id of a text. */
  readonly path?: string | undefined;
}

/** The form for a new conference, or the upload of a finished conference file. */
function NewConference({ isFile }: { readonly isFile: boolean }) {
  const [{ data, error }] = useQuery({ query: SecretariatViewerDocument, requestPolicy: "network-only" });
  if (!data) return <Waiting message={error ? causeOf(error) : t("page.loading")} />;
  const { isAdmin, displayName } = data.viewer;
  return (
    <Layout title={t("lobby.import")} who={displayName}>
      {!isAdmin && <p role="alert">{t("refusal.NOT_ENTITLED")}</p>}
      {isAdmin && isFile && <ConferenceFile />}
      {isAdmin && !isFile && (
        <Suspense fallback={<p role="status">{t("page.loading")}</p>}>
          <ConferenceForm />
        </Suspense>
      )}
    </Layout>
  );
}

interface ConferencePageProps {
  readonly id: string;
  readonly current: Page;
  readonly path: string;
}

function ConferencePage({ id, current, path }: ConferencePageProps) {
  useEffect(() => scrollTo(0, 0), [current, path]);
  const [{ data, error, fetching }, refetch] = useQuery({
    query: SecretariatConferenceDocument,
    variables: { id },
    requestPolicy: "cache-and-network",
  });
  const conference = data?.conference;
  if (!conference || !data)
    return (
      <Waiting message={fetching ? t("page.loading") : error ? causeOf(error) : t("refusal.NOT_FOUND")}>
        {!fetching && (
          <button type="button" className="button" onClick={() => refetch({ requestPolicy: "network-only" })}>
            {t("page.tryAgain")}
          </button>
        )}
      </Waiting>
    );
  const { viewer } = data;
  const { isSecretariat, isCredentialsOfficer } = conference.myParticipation ?? {};
  // For example somebody who signed in where the secretariat has signed out.
  if (!isSecretariat && !isCredentialsOfficer && !viewer.isAdmin)
    return (
      <Waiting message={t("desk.notForYou")}>
        <Link className="button" href="/">
          {t("page.toLobby")}
        </Link>
      </Waiting>
    );
  const who = conference.myParticipation?.displayName ?? viewer.displayName;
  return (
    <TimesProvider conference={conference}>
      <Layout
        title={conference.title}
        who={who}
        conference={conference}
        isSecretariat={isSecretariat ?? false}
        current={current}
      >
        <ErrorBoundary key={current}>
          <Suspense fallback={<p role="status">{t("page.loading")}</p>}>
            {current === "overview" && <Overview conference={conference} />}
            {current === "programme" && <ProgrammeEditor id={id} />}
            {SECRETARIAT_ONLY.includes(current) && !isSecretariat && <p role="alert">{t("refusal.NOT_ENTITLED")}</p>}
            {current === "announcements" && isSecretariat && <Announcements id={id} />}
            {current === "consultation" && isSecretariat && <ConsultationDesk id={id} />}
            {current === "priorities" && isSecretariat && <PriorityDesk id={id} />}
            {current === "texts" && isSecretariat && <Texts conference={conference} path={path} />}
            {current === "follow-up" && isSecretariat && <FollowUpDesk id={id} />}
            {current === "api-tokens" && isSecretariat && <ApiTokens id={id} />}
            {current === "webhooks" && isSecretariat && <Webhooks id={id} />}
            {current === "set-up" && <SetUp conference={conference} />}
            {current === "delegations" && <Delegations conference={conference} />}
            {current === "list" && <Enrolment conference={conference} />}
            {current === "badges" &&
              (path === "single-sign-on" ? <IdentityLinks id={id} /> : <Badges conference={conference} />)}
            {current === "rehearsal" && conference.isDemo && <Rehearsal />}
          </Suspense>
        </ErrorBoundary>
      </Layout>
    </TimesProvider>
  );
}

function Waiting({ message, children }: { readonly message: string; readonly children?: ReactNode }) {
  return (
    <main className="page">
      <p role="status">{message}</p>
      {children}
    </main>
  );
}

interface LayoutProps {
  readonly title: string;
  readonly who: string;
  readonly conference?: { readonly id: string; readonly isDemo: boolean; readonly allowsWebhooks: boolean };
  readonly isSecretariat?: boolean;
  readonly current?: Page;
  readonly children: ReactNode;
}

function Layout({ title, who, conference, isSecretariat, current, children }: LayoutProps) {
  const pages = Object.entries(PAGES).filter(([page]) => {
    if (page === "webhooks" && !conference?.allowsWebhooks) return false;
    if (SECRETARIAT_ONLY.includes(page)) return isSecretariat;
    // Only servers with demo data can play simulated conferences.
    return page !== "rehearsal" || conference?.isDemo;
  });
  return (
    <div className="desk">
      <PageStrip title={title} who={who}>
        {conference && (
          <nav className="desk-pages" aria-label={t("desk.pages")}>
            {pages.map(([page, key]) => (
              <Link
                key={page}
                href={`/conference/${conference.id}/${page}`}
                aria-current={page === current ? "page" : undefined}
              >
                {t(key)}
              </Link>
            ))}
          </nav>
        )}
        {conference && <NoticesButton conferenceId={conference.id} />}
      </PageStrip>
      <main className="desk-main">
        <Dialogs>{children}</Dialogs>
      </main>
    </div>
  );
}
