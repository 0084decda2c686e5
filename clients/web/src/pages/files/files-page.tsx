import { Link } from "wouter";
import { FilesPageDocument } from "../../api/generated/files.js";
import type { FilesPageQuery } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { Languages } from "../../parts/frame/languages.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { Downloads } from "../../features/files/downloads.js";
import { Discussions } from "./discussions.js";
import { Masthead } from "./masthead.js";
import { Slides } from "./slides.js";

/** The ideas and comments of each round table are a query of their own. With more round tables, they wait for a click. */
const OPEN_TABLES = 10;

/** The files of a conference in the language of the page. */
export function FilesPage({ id }: { readonly id: string }) {
  const [{ data, fetching, error }] = useQuery({
    query: FilesPageDocument,
    variables: { id, locale: locale() },
    requestPolicy: "network-only",
  });
  const conference = data?.conference;
  if (!conference) return <MissingPage isLoading={fetching} error={error} reason="refusal.NOT_FOUND" />;
  const files = [...conference.programmeFiles, ...conference.files, ...conference.internalFiles].filter(
    ({ kind }) => !kind.endsWith("FOLLOW_UP") || conference.followUp.length > 0,
  );
  const consultations = conference.consultations.filter(
    ({ files, internalFiles }) => files.length + internalFiles.length > 0,
  );
  // Before the opening, every record would be empty.
  const recorded = conference.state === "PLANNED" ? [] : conference.roundTables;
  return (
    <div>
      <PageStrip />
      <main className="page files">
        <h1>{t("files.title")}</h1>
        <p className="quiet">{t("files.words")}</p>
        <Languages />
        <section className="panel" aria-labelledby={id}>
          <h2 id={id}>
            <bdi>{conference.title}</bdi>
          </h2>
          <Downloads kind="PROGRAMME" files={files} />
          <Downloads kind="INTERNAL_PROGRAMME" files={files} />
          <Downloads kind="CONCLUSIONS" files={files} />
          <Downloads kind="INTERNAL_CONCLUSIONS" files={files} />
          <Downloads kind="FOLLOW_UP" files={files} />
          <Downloads kind="INTERNAL_FOLLOW_UP" files={files} />
        </section>
        <Slides roundTables={conference.roundTables} />
        {recorded.map((roundTable) => (
          <section key={roundTable.id} className="panel" aria-labelledby={roundTable.id}>
            <h2 id={roundTable.id}>
              <bdi>{roundTable.title}</bdi>
            </h2>
            <Downloads kind="REPORT" files={roundTable.reportFiles} />
            <Downloads kind="FULL_REPORT" files={roundTable.fullReportFiles} />
            <Downloads kind="SUMMARY_RECORD" files={roundTable.files} />
            <Downloads kind="ATTENDANCE" files={roundTable.files} />
            <Downloads kind="PRIORITIES" files={roundTable.files} />
            <Discussions roundTableId={roundTable.id} startsOpen={conference.roundTables.length <= OPEN_TABLES} />
            <p>
              <Link href={`/conference/${id}/record/${roundTable.id}`}>{t("files.openRecord")}</Link>
            </p>
          </section>
        ))}
        <NegotiatingTexts texts={conference.recommendations} />
        {consultations.map((consultation) => (
          <section key={consultation.id} className="panel" aria-labelledby={consultation.id}>
            <h2 id={consultation.id}>
              <bdi>{consultation.title}</bdi>
            </h2>
            <Downloads kind="CONSULTATION" files={consultation.files} />
            <Downloads kind="INTERNAL_CONSULTATION" files={consultation.internalFiles} />
          </section>
        ))}
        {conference.myParticipation?.isSecretariat && <Masthead id={id} />}
      </main>
    </div>
  );
}

type Texts = NonNullable<FilesPageQuery["conference"]>["recommendations"];

function NegotiatingTexts({ texts }: { readonly texts: Texts }) {
  if (texts.nodes.length === 0) return null;
  return (
    <section className="panel" aria-labelledby="negotiating-texts">
      <h2 id="negotiating-texts">{t("files.negotiating")}</h2>
      {texts.nodes.map(({ id, symbol, title, files }) => (
        <Downloads key={id} kind="NEGOTIATING_TEXT" title={`${title} (\u2066${symbol}\u2069)`} files={files} />
      ))}
      {texts.pageInfo.hasNextPage && <p className="small quiet">{t("files.newestOnly")}</p>}
    </section>
  );
}
