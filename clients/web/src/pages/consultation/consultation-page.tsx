import "../../features/consultation/consultation.css";
import { lazy, useEffect } from "react";
import { ConsultationPageDocument } from "../../api/generated/consultation.js";
import { locale, t } from "../../messages/messages.js";
import { TimesProvider } from "../../parts/app-context.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { useQuery } from "../../parts/use-query.js";
import { Empty } from "../../parts/empty.js";
import { BureauAnswer } from "./bureau-answer.js";
import { Heading } from "../../features/consultation/heading.js";
import { Themes } from "../../features/consultation/themes.js";
import { Totals } from "../../features/consultation/totals.js";

const Secretariat = lazy(() => import("../secretariat/secretariat.js"));

/**
 * How often the page looks for the answers of colleagues, in milliseconds. An event would reveal when a bureau answers, and a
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
  return (
    <TimesProvider conference={conference}>
      <div className="consultation-page">
        <PageStrip />
        <main className="page consultation">
          <h1>{t("consultation.title")}</h1>
          {conference.consultations.length === 0 && (
            <Empty title={t("consultation.none")}>{t("consultation.noneWords")}</Empty>
          )}
          {conference.consultations.toReversed().map((consultation) => (
            <section key={consultation.id} className="panel consultation" aria-labelledby={consultation.id}>
              <Heading consultation={consultation} />
              <Themes themes={consultation.themes} />
              <Totals consultation={consultation} />
              {delegate?.delegation.kind === "MEMBER" && (
                <BureauAnswer consultation={consultation} ownFunction={delegate.function} reload={reload} />
              )}
            </section>
          ))}
        </main>
      </div>
    </TimesProvider>
  );
}
