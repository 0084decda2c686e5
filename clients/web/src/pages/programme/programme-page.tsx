import { lazy } from "react";
import { TimesProvider } from "../../parts/app-context.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { Programme } from "../../features/programme/programme.js";
import { useProgramme } from "./use-programme.js";
import { Bilaterals } from "../../features/bilaterals/bilaterals.js";

const Secretariat = lazy(() => import("../secretariat/secretariat.js"));

/** The programme of a conference. The secretariat sees it as one of its pages, where it can change it. */
export function ProgrammePage({ id, path }: { readonly id: string; readonly path?: string | undefined }) {
  const { conference, error, isLoading } = useProgramme(id);
  if (!conference) return <MissingPage isLoading={isLoading} error={error} reason="refusal.NOT_FOUND" />;
  if (conference.programmeVersion !== null) return <Secretariat id={id} page="programme" path={path} />;
  return (
    <TimesProvider conference={conference}>
      <div className="programme-page">
        <PageStrip />
        <main className="page">
          <Programme conference={conference}>
            <Bilaterals conferenceId={id} />
          </Programme>
        </main>
      </div>
    </TimesProvider>
  );
}
