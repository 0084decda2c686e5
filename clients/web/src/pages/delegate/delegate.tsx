import "./delegate.css";
import { Link } from "wouter";
import { DelegateRoundTableDocument } from "../../api/generated/delegate.js";
import { IsTranslatedContext } from "../../features/translation/is-translated.js";
import { FeedProvider, TimesProvider, useFeed, useFeedState } from "../../parts/app-context.js";
import { nameOf } from "../../parts/names.js";
import { AccountMenu, StatusStrip } from "../../parts/frame/status-strip.js";
import { Strip } from "../../parts/frame/strip.js";
import { t } from "../../messages/messages.js";
import { causeOf } from "../../parts/failure.js";
import { useRoundTableData } from "../../parts/requests/use-round-table-data.js";
import { PageLoading } from "../../parts/frame/page-loading.js";
import { currentBallots, isLead, type Viewer, viewerIn } from "../../features/delegation/viewer.js";
import { DelegatePage } from "./delegate-page.js";
import { CallButtons, ChairCallContext, useChairCall } from "./region/chair-call.js";
import { useCountryChange, useDelegateFeed, useOwnChanges } from "./use-delegate-feed.js";
import { useReadingLanguage } from "./use-reading-language.js";
import { OtherPage } from "../../features/moving/other-page.js";
import { useMoving } from "../../features/moving/use-moving.js";
import { useStayingAsDelegate } from "../../features/moving/use-staying-as-delegate.js";
import { useTimeLeft } from "../../features/moving/use-time-left.js";
import { Bell } from "../../features/notices/bell.js";

/**
 * Loads the delegate page, which is designed for phones: the current ballot, the text and the actions of a delegation.
 */
export default function Delegate({ id, textId }: { readonly id: string; readonly textId?: string }) {
  const feed = useDelegateFeed(id);
  return (
    feed && (
      <FeedProvider value={feed}>
        <LoadedPage textId={textId} />
      </FeedProvider>
    )
  );
}

function LoadedPage({ textId }: { readonly textId: string | undefined }) {
  const { error, phase, ended } = useFeedState();
  const data = useRoundTableData(DelegateRoundTableDocument);
  const viewer = data && viewerIn(data);
  useOwnChanges(viewer);
  useCountryChange(viewer);
  const isStaying = useStayingAsDelegate(viewer?.roundTable.myAdmission.standing === "STAFF");
  useMoving(viewer?.roundTable);
  const place = (viewer?.roundTable.splitItem && viewer.roundTable.region?.name) ?? viewer?.roundTable.title;
  const timeLeft = useTimeLeft(viewer?.roundTable);
  const call = useChairCall(viewer);
  useReadingLanguage();
  if (viewer && !isStaying && (ended === "REVOKED" || ended === "NOT_FOUND")) return <SeatEnded viewer={viewer} />;
  return (
    <TimesProvider conference={viewer?.roundTable.conference}>
      <ChairCallContext value={call}>
        <div className="delegate" data-phase-of-room={phase}>
          <StatusStrip
            title={place ?? ""}
            note={timeLeft}
            who={viewer ? nameOf(viewer.delegation) : "…"}
            menuEntries={<CallButtons />}
          >
            {viewer && (
              <Bell conferenceId={viewer.roundTable.conference.id} ballotId={currentBallots(viewer.roundTable)[0]} />
            )}
          </StatusStrip>
          {viewer && !isLead(viewer) && <OtherPage words={t("moving.atSeat")} label={t("moving.lead")} />}
          {viewer ? (
            <IsTranslatedContext value={viewer.roundTable.isTranslated}>
              <DelegatePage viewer={viewer} linkedText={textId} />
            </IsTranslatedContext>
          ) : (
            <main className="page">
              {error || data ? (
                <p role="status">{error ? causeOf(error) : t("connection.notAdmitted")}</p>
              ) : (
                <PageLoading />
              )}
            </main>
          )}
        </div>
      </ChairCallContext>
    </TimesProvider>
  );
}

function SeatEnded({ viewer }: { readonly viewer: Viewer }) {
  const feed = useFeed();
  return (
    <div>
      <Strip title={viewer.roundTable.title}>
        <AccountMenu who={nameOf(viewer.delegation)} />
      </Strip>
      <main className="page">
        <div className="placeholder" role="alert">
          <h1>{t("delegate.seat.ended")}</h1>
          <p>{t("delegate.seat.endedWords")}</p>
          <p className="row-of-buttons">
            <Link className="button is-main" href="/">
              {t("page.toLobby")}
            </Link>
            <button type="button" className="button" onClick={() => feed.restart()}>
              {t("page.tryAgain")}
            </button>
          </p>
        </div>
      </main>
    </div>
  );
}
