import { useState } from "react";
import { AdministeredConferencesDocument } from "../../api/generated/set-up.js";
import type { AdministeredConferencesQuery } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { Loading } from "../../parts/frame/loading.js";
import { PlaceAndDays } from "../../parts/time/place-and-days.js";
import { Problem } from "../../parts/problem.js";
import { useContinueAsSecretariat } from "../../parts/frame/use-continue-as-secretariat.js";
import { useQuery } from "../../parts/requests/use-query.js";

type Summary = NonNullable<AdministeredConferencesQuery["conferenceSummaries"]>["nodes"][number];

/** The conferences of the server for an administrator: one page of them, and the next one on request. */
export function Conferences({ after = null }: { readonly after?: string | null }) {
  const [{ data, error }, refetch] = useQuery({
    query: AdministeredConferencesDocument,
    variables: { after },
    requestPolicy: "cache-and-network",
  });
  const [showsMore, setShowsMore] = useState(false);
  const page = data?.conferenceSummaries;
  if (!page) return <Loading error={error} retry={refetch} />;
  if (page.nodes.length === 0) return null;
  return (
    <>
      {after === null && <h2>{t("conferences.title")}</h2>}
      <ul className="lobby-conferences" aria-label={t("conferences.title")}>
        {page.nodes.map((conference) => (
          <Row key={conference.conferenceId} conference={conference} />
        ))}
      </ul>
      {showsMore && <Conferences after={page.pageInfo.endCursor} />}
      {!showsMore && page.pageInfo.hasNextPage && (
        <p>
          <button type="button" className="button" onClick={() => setShowsMore(true)}>
            {t("conferences.earlier")}
          </button>
        </p>
      )}
    </>
  );
}

function Row({ conference }: { readonly conference: Summary }) {
  const { conferenceId, seriesCode, number, title, state } = conference;
  const enter = useContinueAsSecretariat(conferenceId);
  return (
    <li>
      <div>
        <strong>
          <bdi>{title}</bdi>
        </strong>
        <p className="quiet">
          <bdi>{`${seriesCode}/${number}`}</bdi> · <PlaceAndDays {...conference} /> ·{" "}
          {enumLabel("conferenceState", state)}
        </p>
        <Problem message={enter.problem} />
      </div>
      {conference.mayContinueAsSecretariat ? (
        <button type="button" className="button" disabled={enter.isBusy} onClick={() => void enter.run()}>
          {t("created.continue")}
          <span className="unseen"> {title}</span>
        </button>
      ) : (
        <p className="quiet">{t("conferences.ownCode")}</p>
      )}
    </li>
  );
}
