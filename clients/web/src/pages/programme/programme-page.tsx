import { lazy } from "react";
import { TimesProvider } from "../../parts/app-context.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { Programme } from "../../features/programme/programme.js";
import { useProgramme } from "./use-programme.js";
import { Bilaterals } from "../../features/bilaterals/bilaterals.js";

const Secretariat = lazy(() => import("../secretariat/secretariat.js"));

/** The programme of a conference. The secretariat sees it as one of its pages, where it can change it. */
export function ProgrammePage({ id }: { readonly id: string }) {
  const { conference, error, isLoading } = useProgramme(id);
  if (!conference) return <MissingPage isLoading={isLoading} error={error} reason="refusal.NOT_FOUND" />;
  if (conference.programmeVersion !== null) return <Secretariat id={id} page="programme" />;
  return (
    <TimesProvider conference={conference}>
      <div className="programme-page">
        <PageStrip />
        <main className="page">
          <Programme conference={conference} />
          <ErrorBoundary>
            <Bilaterals conferenceId={id} />
          </ErrorBoundary>
        </main>
      </div>
    </TimesProvider>
  );
}
