import "../../features/consultation/consultation.css";
import { lazy, useEffect } from "react";
import { ConsultationPageDocument } from "../../api/generated/consultation.js";
import { locale, t } from "../../messages/messages.js";
import { TimesProvider } from "../../parts/app-context.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { Empty } from "../../parts/empty.js";
import { Heading } from "../../features/consultation/heading.js";
import { PrintButton } from "../../features/consultation/print-button.js";
import { Results } from "../../features/consultation/results.js";
import type { Consultation } from "../../features/consultation/types.js";
import { OwnAnswer, PastAnswer } from "./own-answer.js";

const Secretariat = lazy(() => import("../secretariat/secretariat.js"));

/**
 * How often the page looks for the answers of colleagues, in milliseconds. An event would reveal when a delegation answers, and a
 * consultation belongs to no round table.
 */
const INTERVAL = 10_000;

/** The consultations of a conference. The secretariat sees them on one of its pages, where it can prepare and close them. */
export function ConsultationPage({ id }: { readonly id: string }) {
  const [{ data, fetching, error }, execute] = useQuery({
    query: ConsultationPageDocument,
    variables: { id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  useEffect(() => {
    const timer = setInterval(() => execute({ requestPolicy: "network-only" }), INTERVAL);
    return () => clearInterval(timer);
  }, [execute]);
  const conference = data?.conference;
  if (!conference) return <MissingPage isLoading={fetching} error={error} reason="refusal.NOT_FOUND" />;
  if (conference.myParticipation?.isSecretariat) return <Secretariat id={id} page="consultation" />;
  const delegate = conference.myParticipation?.delegate;
  const member = delegate?.delegation.kind === "MEMBER" ? delegate : null;
  const open = conference.consultations
    .filter(({ state }) => state === "OPEN")
    .toSorted((one, other) => one.closesAt.localeCompare(other.closesAt));
  const past = conference.consultations.filter(({ state }) => state !== "OPEN").toReversed();
  const next = open.find(({ myAnswer }) => !myAnswer?.submittedAt) ?? open[0];
  return (
    <TimesProvider conference={conference}>
      <div className="consultation-page">
        <PageStrip />
        <main className="page consultation">
          <h1>{t("consultation.title")}</h1>
          {conference.consultations.length === 0 && (
            <Empty title={t("consultation.none")}>{t("consultation.noneWords")}</Empty>
          )}
          {[...open, ...past].map((consultation) => (
            <section key={consultation.id} className="panel consultation" aria-labelledby={consultation.id}>
              <Heading consultation={consultation} />
              {consultation.state !== "OPEN" ? (
                <Outcome consultation={consultation} isMember={member !== null} />
              ) : member ? (
                <OwnAnswer
                  consultation={consultation}
                  delegate={member}
                  isNext={consultation === next}
                  reload={reload}
                />
              ) : (
                <p>{t("consultation.membersAnswer")}</p>
              )}
            </section>
          ))}
        </main>
      </div>
    </TimesProvider>
  );
}

function Outcome({ consultation, isMember }: { readonly consultation: Consultation; readonly isMember: boolean }) {
  const { state, questions, results } = consultation;
  return (
    <>
      {state === "CLOSED" && <p>{t("consultation.awaited")}</p>}
      {results && <Results questions={questions} figures={results} />}
      {results && <PrintButton />}
      {isMember && <PastAnswer consultation={consultation} />}
    </>
  );
}
