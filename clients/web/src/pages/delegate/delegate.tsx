import "./delegate.css";
import { DelegateRoundTableDocument } from "../../api/generated/delegate.js";
import { useRoomFeed } from "../../parts/use-round-table-feed.js";
import { FeedProvider, TimesProvider, useFeedState } from "../../parts/app-context.js";
import { nameOf } from "../../parts/names.js";
import { NoticesButton } from "../../features/notices/lazy-notices.js";
import { StatusStrip } from "../../parts/status-strip.js";
import { t } from "../../messages/messages.js";
import { causeOf } from "../../parts/failure.js";
import { useRoundTableData } from "../../parts/use-round-table-data.js";
import { PageLoading } from "../../parts/page-loading.js";
import { currentBallots, viewerIn } from "../../features/delegation/viewer.js";
import { DelegatePage } from "./delegate-page.js";

/**
 * Loads the delegate page, which is designed for phones: the current ballot, the text and the actions of a delegation.
 */
export default function Delegate({ id, textId }: { readonly id: string; readonly textId?: string }) {
  const feed = useRoomFeed(DelegateRoundTableDocument, id);
  return (
    feed && (
      <FeedProvider value={feed}>
        <LoadedPage textId={textId} />
      </FeedProvider>
    )
  );
}

function LoadedPage({ textId }: { readonly textId: string | undefined }) {
  const { error, phase } = useFeedState();
  const data = useRoundTableData(DelegateRoundTableDocument);
  const viewer = data && viewerIn(data);
  return (
    <TimesProvider conference={viewer?.roundTable.conference}>
      <div className="delegate" data-phase-of-room={phase}>
        <StatusStrip title={viewer?.roundTable.title ?? ""} who={viewer ? nameOf(viewer.delegation) : "…"}>
          {viewer && (
            <NoticesButton
              conferenceId={viewer.roundTable.conference.id}
              ballotId={currentBallots(viewer.roundTable)[0]}
            />
          )}
        </StatusStrip>
        {viewer ? (
          <DelegatePage viewer={viewer} linkedText={textId} />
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
    </TimesProvider>
  );
}
