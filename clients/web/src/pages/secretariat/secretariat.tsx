import "./secretariat.css";
import { lazy, type ReactNode, Suspense, useEffect, useState } from "react";
import { SecretariatConferenceDocument, SecretariatViewerDocument } from "../../api/generated/secretariat.js";
import type { SecretariatConferenceQuery } from "../../api/generated/types.js";
import { TimesProvider } from "../../parts/app-context.js";
import { Dialogs } from "../../parts/dialog.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageLoading } from "../../parts/page-loading.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { t, withMessages } from "../../messages/messages.js";
import { Overview } from "./overview/overview.js";
import { StructureVersion } from "./parts/structure-version.js";
import { useQuery } from "../../parts/use-query.js";

/** Loaded when they are opened, because most visits need only the overview. */
const Badges = lazy(async () => ({ default: (await import("./badges/badges.js")).Badges }));
const ConferenceFile = lazy(() => withMessages("conference", import("./new-conference/conference-file.js")));
const Delegations = lazy(async () => ({ default: (await import("./delegations/delegations.js")).Delegations }));
const Enrolment = lazy(() => import("./enrolment/enrolment.js"));
const SetUp = lazy(() => withMessages("structure", withMessages("conference", import("./set-up/set-up.js"))));
const Rehearsal = lazy(() => import("./rehearsal/rehearsal.js"));
const IdentityLinks = lazy(() => withMessages("identity", import("./identity-links/identity-links.js")));
const Texts = lazy(() => withMessages("texts", withMessages("upload", import("./texts/texts.js"))));
const Translation = lazy(() => withMessages("queue", import("./translation/translation.js")));
const ProgrammeEditor = lazy(() =>
  withMessages("programme", withMessages("planning", import("./programme/programme-editor.js"))),
);
const ConsultationDesk = lazy(() =>
  withMessages("consultation", withMessages("planning", import("./consultation/desk.js"))),
);
const FollowUpDesk = lazy(() => withMessages("conclusions", import("./follow-up/desk.js")));
const Announcements = lazy(() => withMessages("notices", import("./announcements/announcements.js")));
const PriorityDesk = lazy(() => withMessages("priorities", withMessages("files", import("./priorities/desk.js"))));
const PersonalData = lazy(() => withMessages("privacy", withMessages("search", import("./personal-data/desk.js"))));
const ApiTokens = lazy(() => withMessages("tokens", import("./api-tokens/api-tokens.js")));
const Mail = lazy(() => withMessages("mail", import("./mail/mail.js")));
const Joining = lazy(() => withMessages("joining", import("./joining/joining.js")));
const Webhooks = lazy(() => withMessages("webhooks", import("./webhooks/webhooks.js")));
const ConferenceForm = lazy(() => withMessages("conference", import("./new-conference/new-conference.js")));
const StructureChanges = lazy(() => import("./parts/structure-changes.js"));

/** The pages that are shown here. features/frame/desk-pages.ts puts them into the groups of the navigation. */
const PAGES = [
  "overview",
  "programme",
  "announcements",
  "consultation",
  "priorities",
  "texts",
  "translation",
  "follow-up",
  "delegations",
  "list",
  "mail",
  "badges",
  "joining",
  "personal-data",
  "set-up",
  "api-tokens",
  "webhooks",
  "rehearsal",
] as const;
type Page = (typeof PAGES)[number];

/** Not for credentials officers and administrators, who see the other pages. */
const SECRETARIAT_ONLY: readonly string[] = [
  "announcements",
  "consultation",
  "priorities",
  "texts",
  "translation",
  "follow-up",
  "mail",
  "joining",
  "personal-data",
  "api-tokens",
  "webhooks",
];

const isPage = (page: string): page is Page => PAGES.includes(page as Page);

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
  if (!data) return <MissingPage isLoading={!error} error={error} reason="refusal.NOT_FOUND" />;
  const { isAdmin } = data.viewer;
  return (
    <Layout>
      {!isAdmin && <p role="alert">{t("refusal.NOT_ENTITLED")}</p>}
      {isAdmin && <Suspense fallback={<PageLoading />}>{isFile ? <ConferenceFile /> : <ConferenceForm />}</Suspense>}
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
  const retry = (): void => refetch({ requestPolicy: "network-only" });
  if (!conference) return <MissingPage isLoading={fetching} error={error} reason="refusal.NOT_FOUND" retry={retry} />;
  const { viewer } = data;
  const { isSecretariat, isCredentialsOfficer } = conference.myParticipation ?? {};
  // For example somebody who signed in where the secretariat has signed out.
  if (!isSecretariat && !isCredentialsOfficer && !viewer.isAdmin)
    return <MissingPage isLoading={false} error={undefined} reason="desk.notForYou" />;
  return (
    <Following conference={conference} page={current}>
      <Layout>
        <ErrorBoundary key={current}>
          <Suspense fallback={<PageLoading />}>
            {current === "overview" && <Overview conference={conference} />}
            {current === "programme" && <ProgrammeEditor id={id} />}
            {SECRETARIAT_ONLY.includes(current) && !isSecretariat && <p role="alert">{t("refusal.NOT_ENTITLED")}</p>}
            {current === "announcements" && isSecretariat && <Announcements id={id} />}
            {current === "consultation" && isSecretariat && <ConsultationDesk id={id} />}
            {current === "priorities" && isSecretariat && <PriorityDesk id={id} />}
            {current === "texts" && isSecretariat && <Texts conference={conference} path={path} />}
            {current === "translation" && isSecretariat && <Translation id={id} />}
            {current === "follow-up" && isSecretariat && <FollowUpDesk id={id} />}
            {current === "personal-data" && isSecretariat && <PersonalData id={id} />}
            {current === "api-tokens" && isSecretariat && <ApiTokens id={id} />}
            {current === "mail" && isSecretariat && <Mail id={id} path={path} />}
            {current === "webhooks" && isSecretariat && <Webhooks id={id} />}
            {current === "joining" && isSecretariat && <Joining id={id} />}
            {current === "set-up" && <SetUp conference={conference} addsStaff={path === "add-staff"} />}
            {current === "delegations" && <Delegations conference={conference} />}
            {current === "list" && <Enrolment conference={conference} />}
            {current === "badges" &&
              (path === "single-sign-on" ? <IdentityLinks id={id} /> : <Badges conference={conference} />)}
            {current === "rehearsal" && conference.isDemo && <Rehearsal />}
          </Suspense>
        </ErrorBoundary>
      </Layout>
    </Following>
  );
}

interface FollowingProps {
  readonly conference: NonNullable<SecretariatConferenceQuery["conference"]>;
  readonly page: Page;
  readonly children: ReactNode;
}

/** Everything inside shows the times of the conference, and follows the changes of its structure. */
function Following({ conference, page, children }: FollowingProps) {
  const [version, setVersion] = useState(0);
  return (
    <TimesProvider conference={conference}>
      <StructureVersion value={version}>{children}</StructureVersion>
      {conference.myParticipation && (
        <ErrorBoundary>
          <Suspense>
            <StructureChanges conference={conference} page={page} onChange={() => setVersion((last) => last + 1)} />
          </Suspense>
        </ErrorBoundary>
      )}
    </TimesProvider>
  );
}

function Layout({ children }: { readonly children: ReactNode }) {
  return (
    <div className="desk">
      <PageStrip />
      <main className="desk-main">
        <Dialogs>{children}</Dialogs>
      </main>
    </div>
  );
}
