import { useState } from "react";
import { t } from "../../messages/messages.js";
import { useNoticeFeed } from "./notice-feed.js";
import { rowsOf } from "./notice-list.js";
import { NoticeContent } from "./notice-row.js";
import { useReadMarks } from "./use-read-marks.js";

/** Shows an announcement or a change of the programme that arrives while the page is open, until the user has read it. */
export function LatestNotice({ conferenceId }: { readonly conferenceId: string }) {
  const [state, feed] = useNoticeFeed();
  const { markRead } = useReadMarks(feed);
  // A notice closes at once, also without a connection.
  const [closedIds, setClosedIds] = useState<readonly string[]>([]);
  const notice = rowsOf({ ...state, loaded: [] }).find(
    ({ id, kind, isRead }) => !isRead && !closedIds.includes(id) && ["ANNOUNCEMENT", "SITTINGS_CHANGED"].includes(kind),
  );
  if (!notice) return null;
  const close = (): void => {
    setClosedIds([...closedIds, notice.id]);
    markRead(notice);
  };
  return (
    <div className="notice latest-notice">
      <NoticeContent notice={notice} conferenceId={conferenceId} onFollow={close} />
      <button type="button" className="button is-small" onClick={close}>
        {t("page.close")}
      </button>
    </div>
  );
}
