import { lazy, Suspense, useEffect, useRef, useState } from "react";
import { MyAdmissionDocument } from "../api/generated/session.js";
import type { MyAdmissionQuery } from "../api/generated/types.js";
import { tryToStore } from "../api/try-to-store.js";
import { t } from "../messages/messages.js";
import { causeOf } from "../parts/failure.js";
import { useQuery } from "../parts/requests/use-query.js";
import { LoadingPage } from "../parts/frame/page-loading.js";
import { Strip } from "../parts/frame/strip.js";
import { MissingPage } from "../features/frame/missing-page.js";
import { OtherPageContext } from "../features/moving/other-page-context.js";
import { ShutOut } from "../features/moving/shut-out.js";

const Facilitator = lazy(() => import("./facilitator/facilitator.js"));
const Delegate = lazy(() => import("./delegate/delegate.js"));
export const Hall = lazy(() => import("./hall/hall.js"));

/**
 * Opens the page of a round table that fits the user: the facilitator page for staff, the delegate page for delegates,
 * the hall screen for observers. Staff with a seat can change between the first two.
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
  const [isAtSeat, change] = useOwnSeat(id, data?.roundTable);
  const hasBoth = page === "facilitator" && Boolean(admission?.delegation);
  const shown = hasBoth && isAtSeat ? "delegate" : page;
  // Without a boundary here, this component would be suspended too, and send its query again afterwards.
  if (page)
    return (
      <Suspense fallback={<LoadingPage />}>
        <OtherPageContext value={hasBoth ? change : null}>
          {shown === "facilitator" && <Facilitator id={id} />}
          {shown === "delegate" && <Delegate {...props} />}
          {shown === "hall" && <Hall id={id} />}
        </OtherPageContext>
      </Suspense>
    );
  if (fetching || admission) return <LoadingPage />;
  const retry = (): void => refetch({ requestPolicy: "network-only" });
  if (!error)
    return (
      <ShutOut id={id}>
        <MissingPage isLoading={false} error={error} reason="connection.notAdmitted" retry={retry} />
      </ShutOut>
    );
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

/**
 * Returns whether staff with a seat are on the delegation's page, and a function that changes this. A reload keeps it. The
 * lead of a region starts there in each split, and stays until the return has moved the page.
 */
function useOwnSeat(
  id: string,
  roundTable: MyAdmissionQuery["roundTable"] | undefined,
): readonly [boolean, () => void] {
  const ledItemId = useRef<string | null>(null);
  if (roundTable?.splitItem && isViceChairOfRegion(roundTable)) ledItemId.current = roundTable.splitItem.id;
  const place = ledItemId.current ?? id;
  const [changedAt, setChangedAt] = useState(() => sessionStorage.getItem(SEAT_KEY));
  const change = (): void => {
    const next = changedAt === place ? "" : place;
    tryToStore(sessionStorage, SEAT_KEY, next);
    setChangedAt(next);
  };
  return [(ledItemId.current !== null) !== (changedAt === place), change];
}

const isViceChairOfRegion = ({
  kind,
  myAdmission,
  facilitator,
  conference,
}: NonNullable<MyAdmissionQuery["roundTable"]>): boolean =>
  kind === "REGIONAL" && myAdmission.mayTakeChair && facilitator?.id !== conference.myParticipation?.id;

const SEAT_KEY = "rotunda.own-seat";
