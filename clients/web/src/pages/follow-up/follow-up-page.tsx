import { lazy } from "react";
import { FollowUpPageDocument } from "../../api/generated/follow-up.js";
import { locale } from "../../messages/messages.js";
import { TimesProvider } from "../../parts/app-context.js";
import { MissingPage } from "../../features/frame/missing-page.js";
import { PageStrip } from "../../features/frame/page-strip.js";
import { useCorrigendumChanges } from "../../features/corrigenda/use-corrigendum-changes.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { FollowUp } from "../../features/follow-up/follow-up.js";

const Secretariat = lazy(() => import("../secretariat/secretariat.js"));

/** The follow-up for delegations. The secretariat sees it on one of its pages. */
export function FollowUpPage({ id }: { readonly id: string }) {
  const [{ data, fetching, error }, execute] = useQuery({
    query: FollowUpPageDocument,
    variables: { id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  useCorrigendumChanges(data?.conference, fetching, reload);
  const conference = data?.conference;
  if (!conference) return <MissingPage isLoading={fetching} error={error} reason="refusal.NOT_FOUND" />;
  if (conference.myParticipation?.isSecretariat) return <Secretariat id={id} page="follow-up" />;
  return (
    <TimesProvider conference={conference}>
      <div>
        <PageStrip />
        <main className="page">
          <FollowUp conference={conference} reload={reload} />
        </main>
      </div>
    </TimesProvider>
  );
}
