import "./secretariat.css";
import { type ReactNode, useEffect, useState } from "react";
import { SecretariatConferenceDocument, SecretariatViewerDocument } from "../../api/generated/secretariat.js";
import type { SecretariatConferenceQuery } from "../../api/generated/types.js";
import { TimesProvider } from "../../parts/app-context.js";
import { Dialogs } from "../../parts/forms/dialog.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { t } from "../../messages/messages.js";
import { Overview } from "./overview/overview.js";
import { StructureVersion } from "./parts/structure-version.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { Badges } from "./badges/badges.js";
import { ConferenceFile } from "./new-conference/conference-file.js";
import { Delegations } from "./delegations/delegations.js";
import { Enrolment } from "./enrolment/enrolment.js";
import { SetUp } from "./set-up/set-up.js";
import { Rehearsal } from "./rehearsal/rehearsal.js";
import { IdentityLinks } from "./identity-links/identity-links.js";
import { Texts } from "./texts/texts.js";
import { Translation } from "./translation/translation.js";
import { ProgrammeEditor } from "./programme/programme-editor.js";
import { ConsultationDesk } from "./consultation/desk.js";
import { FollowUpDesk } from "./follow-up/desk.js";
import { Announcements } from "./announcements/announcements.js";
import { PriorityDesk } from "./priorities/desk.js";
import { PersonalDataDesk } from "./personal-data/desk.js";
import { ApiTokens } from "./api-tokens/api-tokens.js";
import { Mail } from "./mail/mail.js";
import { JoiningPage } from "./joining/joining.js";
import { Webhooks } from "./webhooks/webhooks.js";
import { NewConference as ConferenceForm } from "./new-conference/new-conference.js";
import { StructureChanges } from "./parts/structure-changes.js";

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
      {isAdmin && (isFile ? <ConferenceFile /> : <ConferenceForm />)}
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
          {current === "overview" && <Overview conference={conference} />}
          {current === "programme" && <ProgrammeEditor id={id} path={path} />}
          {SECRETARIAT_ONLY.includes(current) && !isSecretariat && <p role="alert">{t("refusal.NOT_ENTITLED")}</p>}
          {current === "announcements" && isSecretariat && <Announcements id={id} />}
          {current === "consultation" && isSecretariat && <ConsultationDesk id={id} />}
          {current === "priorities" && isSecretariat && <PriorityDesk id={id} />}
          {current === "texts" && isSecretariat && <Texts conference={conference} path={path} />}
          {current === "translation" && isSecretariat && <Translation id={id} />}
          {current === "follow-up" && isSecretariat && <FollowUpDesk id={id} />}
          {current === "personal-data" && isSecretariat && <PersonalDataDesk id={id} />}
          {current === "api-tokens" && isSecretariat && <ApiTokens id={id} />}
          {current === "mail" && isSecretariat && <Mail id={id} path={path} />}
          {current === "webhooks" && isSecretariat && <Webhooks id={id} />}
          {current === "joining" && isSecretariat && <JoiningPage id={id} />}
          {current === "set-up" && <SetUp conference={conference} addsStaff={path === "add-staff"} />}
          {current === "delegations" && <Delegations conference={conference} />}
          {current === "list" && <Enrolment conference={conference} />}
          {current === "badges" &&
            (path === "single-sign-on" ? <IdentityLinks id={id} /> : <Badges conference={conference} />)}
          {current === "rehearsal" && conference.isDemo && <Rehearsal />}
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
          <StructureChanges conference={conference} page={page} onChange={() => setVersion((last) => last + 1)} />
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
