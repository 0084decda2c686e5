import { lazy, Suspense, useEffect, useState } from "react";
import { MyAdmissionDocument } from "../api/generated/session.js";
import { t } from "../messages/messages.js";
import { causeOf } from "../parts/failure.js";
import { useQuery } from "../parts/use-query.js";
import { LoadingPage } from "../parts/page-loading.js";
import { Strip } from "../parts/strip.js";
import { MissingPage } from "../features/frame/missing-page.js";

const Facilitator = lazy(() => import("./facilitator/facilitator.js"));
const Delegate = lazy(() => import("./delegate/delegate.js"));
export const Hall = lazy(() => import("./hall/hall.js"));

/**
 * Opens the page of a round table that fits the user: the facilitator page for staff, the delegate page for delegates,
 * the hall screen for observers.
 */
export function RoundTablePage(props: {
  readonly id: string;
  /** The text that a link opens. */
  readonly textId?: string;
}) {
  const { id } = props;
  const [{ data, fetching, error }, refetch] = useQuery({
    query: MyAdmissionDocument,
    variables: { id },
    requestPolicy: "network-only",
  });
  const [page, setPage] = useState<"facilitator" | "delegate" | "hall" | null>(null);
  const admission = data?.roundTable?.myAdmission;
  useEffect(() => {
    if (!admission) return;
    setPage(admission.standing === "STAFF" ? "facilitator" : admission.standing === "DELEGATE" ? "delegate" : "hall");
  }, [admission]);
  // Without a boundary here, this component would be suspended too, and send its query again afterwards.
  if (page)
    return (
      <Suspense fallback={<LoadingPage />}>
        {page === "facilitator" && <Facilitator id={id} />}
        {page === "delegate" && <Delegate {...props} />}
        {page === "hall" && <Hall id={id} />}
      </Suspense>
    );
  if (fetching || admission) return <LoadingPage />;
  const retry = (): void => refetch({ requestPolicy: "network-only" });
  if (!error) return <MissingPage isLoading={false} error={error} reason="connection.notAdmitted" retry={retry} />;
  // The network may be down, so this sends no request.
  return (
    <>
      <Strip />
      <main className="page">
        <p role="status">{causeOf(error)}</p>
        <button type="button" className="button" onClick={retry}>
          {t("page.tryAgain")}
        </button>
      </main>
    </>
  );
}
